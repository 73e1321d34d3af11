package dev.ordeal.nemesis.internal.experiments.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FileKindTest {
  /** Returns the names of the kinds, and checks that their globs leave out no file. */
  private static List<String> names(Stream<String> paths) {
    var files = paths.map(path -> Map.entry(path, 1L)).toList();
    var kinds = FileKind.of(files);
    for (var file : files) {
      assertThat(kinds)
          .as(file.getKey())
          .anyMatch(kind ->
              FileSystems.getDefault()
                  .getPathMatcher("glob:" + kind.glob())
                  .matches(Path.of(file.getKey())));
    }
    return kinds.stream().map(FileKind::name).toList();
  }

  private static Stream<String> words(int count) {
    return IntStream.range(0, count).mapToObj(n -> "x" + (char) ('g' + n % 20) + "x".repeat(n));
  }

  @Test
  void numbers_and_hashes_do_not_distinguish_files() {
    assertThat(
            names(
                Stream.of(
                    "member/snap/db",
                    "member/wal/0000000000000000-0000000000000000.wal",
                    "member/wal/0000000000000001-00000000000a3f00.wal",
                    "version-2/log.100000001",
                    "version-2/acceptedEpoch",
                    "ib_logfile0",
                    "parts/deadbeef-cafebabe.blk",
                    "parts/Xk3fQ9.blk",
                    "odd {name}, [x]")))
        .containsExactlyInAnyOrder(
            "member/snap/db",
            "member/wal/N.wal",
            "version-N/log.N",
            "version-N/acceptedEpoch",
            "ib_logfileN",
            "parts/N.blk",
            "odd??name????x?");
  }

  @Test
  void too_many_kinds_are_merged() {
    int many = FileKind.MOST + 1;

    assertThat(names(Stream.concat(words(many).map(one -> "t/" + one + ".tbl"), Stream.of("id"))))
        .containsExactly("N", "t/N.tbl");
    assertThat(names(words(many).map(one -> "topics/" + one + "/log")))
        .containsExactly("topics/...");
    assertThat(names(words(many).map(one -> one + "/log"))).containsExactly("all files");
  }

  @Test
  void a_kind_has_data_unless_all_its_files_are_empty() {
    assertThat(FileKind.of(List.of(Map.entry("LOCK", 0L), Map.entry("1", 0L), Map.entry("2", 9L))))
        .containsExactly(new FileKind("*", true), new FileKind("LOCK", false));
  }
}
