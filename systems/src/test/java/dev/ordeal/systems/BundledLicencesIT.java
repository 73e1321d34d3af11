package dev.ordeal.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the self-contained jars carry the licence of every library that they bundle. */
@Tag("ci")
class BundledLicencesIT {
  private static final String NOTICES = "META-INF/THIRD-PARTY.txt";
  private static final Pattern NOTICE =
      Pattern.compile(
          "Artifact: (.+)\\RFiles: (.+)\\RCopyright: .+\\RLicence: (\\S+).*\\RText: (.+)");

  /** Ordeal's own files and the licence texts. */
  private static final Pattern OWN =
      Pattern.compile(
          "dev/ordeal/.*(?<!\\.jar)|META-INF/(LICENSE|THIRD-PARTY.txt|licenses/.*"
              + "|services/dev\\.ordeal\\..*|maven/dev\\.ordeal/.*)");

  /** A sentence from the text of each licence. */
  private static final Map<String, String> WORDING =
      Map.of(
          "Apache-2.0", "TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION",
          "MIT", "Permission is hereby granted, free of charge",
          "EPL-2.0", "Eclipse Public License - v 2.0");

  private record Notice(String artifact, List<String> prefixes, String licence, String text) {
    boolean covers(String file) {
      return prefixes.stream().anyMatch(file::startsWith);
    }
  }

  static List<String> jars() {
    return List.of("../results/target/ordeal.jar", "../harness/target/ordeal-toxiproxy.jar");
  }

  @ParameterizedTest
  @MethodSource("jars")
  void the_notices_match_the_bundled_files(String path) throws IOException {
    try (var jar = new ZipFile(path)) {
      List<Notice> notices = notices(jar);
      List<String> bundled =
          jar.stream()
              .filter(entry -> !entry.isDirectory())
              .map(entry -> entry.getName().replaceFirst("^META-INF/versions/\\d+/", ""))
              .filter(file -> !OWN.matcher(file).matches() && !file.endsWith("/MANIFEST.MF"))
              .toList();
      assertThat(bundled.stream().filter(file -> notices.stream().noneMatch(n -> n.covers(file))))
          .as("files without an entry in the module's src/main/licenses/THIRD-PARTY.txt")
          .isEmpty();
      assertThat(notices)
          .as("every notice is for a library that is still bundled")
          .allMatch(notice -> bundled.stream().anyMatch(notice::covers));
    }
  }

  @ParameterizedTest
  @MethodSource("jars")
  void every_licence_text_is_in_the_jar(String path) throws IOException {
    try (var jar = new ZipFile(path)) {
      assertThat(read(jar, "META-INF/LICENSE")).contains(WORDING.get("Apache-2.0"));
      for (Notice notice : notices(jar)) {
        assertThat(WORDING).as("known licences").containsKey(notice.licence());
        assertThat(read(jar, notice.text()))
            .as("the licence of %s", notice.artifact())
            .contains(WORDING.get(notice.licence()));
      }
    }
  }

  private static List<Notice> notices(ZipFile jar) throws IOException {
    return NOTICE
        .matcher(read(jar, NOTICES))
        .results()
        .map(m -> new Notice(m.group(1), List.of(m.group(2).split(" ")), m.group(3), m.group(4)))
        .toList();
  }

  private static String read(ZipFile jar, String name) throws IOException {
    ZipEntry entry = jar.getEntry(name);
    assertThat(entry).as("%s in %s", name, jar.getName()).isNotNull();
    return new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
  }
}
