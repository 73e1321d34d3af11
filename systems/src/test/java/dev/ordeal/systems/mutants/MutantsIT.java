package dev.ordeal.systems.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.systems.Systems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every mutant's patch is small, still applies to the current sources, and compiles. */
@Tag("benchmark")
class MutantsIT {
  private static final int CHANGED_LINES_MAX = 3;

  static Stream<Mutant> mutants() throws IOException {
    return Stream.of(Mutant.all(), Mutant.heldOut(), Mutant.ofRecovery()).flatMap(List::stream);
  }

  @Test
  void held_out_mutants_are_separate_from_the_others() throws IOException {
    assertThat(Mutant.heldOut()).isNotEmpty();
    assertThat(mutants().map(Mutant::name)).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void a_mutant_applies_and_compiles(Mutant mutant, @TempDir Path folder) throws IOException {
    var node = mutant.programs(folder, Map.of()).get();
    var correct = Systems.named(mutant.system(), Map.of()).get();
    assertThat(node.getClass().getName()).isEqualTo(correct.getClass().getName());
    assertThat(node.getClass()).as("has classes of its own").isNotEqualTo(correct.getClass());
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void a_mutant_is_small(Mutant mutant) {
    for (var hunks : mutant.patch().hunks().values()) {
      for (var hunk : hunks) {
        long before = hunk.before().lines().count();
        assertThat(hunk.after().lines().filter(line -> !hunk.before().contains(line)).count())
            .isLessThanOrEqualTo(CHANGED_LINES_MAX);
        assertThat(hunk.after().lines().count())
            .isBetween(before - CHANGED_LINES_MAX, before + CHANGED_LINES_MAX);
      }
    }
  }

  @Test
  void a_patch_whose_lines_are_missing_is_rejected() {
    var patch = Patch.parse(List.of("+++ b/A.java", "@@ -1 +1 @@", "-old", "+new"));
    assertThat(patch.apply("A.java", "old\nrest\n")).isEqualTo("new\nrest\n");
    assertThatThrownBy(() -> patch.apply("A.java", "other\n"))
        .hasMessageContaining("A.java has no such lines:\nold");
    assertThatThrownBy(() -> patch.apply("A.java", "old\nold\n"))
        .hasMessageContaining("A.java has these lines twice");
  }
}
