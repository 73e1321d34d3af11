package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Tests that programs written against each baseline still compile and link. */
class CompatibilityTest {
  private static final Path BASELINES = Path.of("baselines");
  private static final int ABSTRACT = Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT;

  /** Changes that japicmp reports although they are compatible, with the reason. */
  private static final Map<String, String> COMPATIBLE =
      Map.of(
          "dev.ordeal.workloads.Clients.ids(java.util.concurrent.Callable):"
              + " METHOD_PARAMETER_GENERICS_CHANGED",
          "the parameter of a static method was widened from Callable<Long> to Callable<?>");

  /**
   * The exact old and new shapes of the records that grew before 48983d34 froze all shapes. Their
   * old constructors and accessors remain, but record patterns of the old form do not compile.
   */
  private static final Path GROWN_RECORDS = Path.of("grown-records.txt");

  /**
   * The methods of hidden types that changed because they take or return a class of an internal
   * package, which has moved. Those packages have no guarantee.
   */
  private static final Path INTERNAL_SIGNATURES = Path.of("internal-signatures.txt");

  private static final Set<String> BEFORE_THE_FREEZE =
      Set.of("8020d48.txt", "44d2ffe2.txt", "1945556f.txt");

  private static ClassFiles current;

  @TempDir private Path scratch;

  @BeforeAll
  static void readClasses() throws IOException {
    current = ClassFiles.compiledIn(Path.of("../.."));
  }

  static List<Path> baselines() throws IOException {
    try (Stream<Path> files = Files.list(BASELINES)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("baselines")
  void the_api_is_compatible_with_a_baseline(Path baseline) throws IOException {
    var older = BaselineReader.read(Files.readAllLines(baseline));
    List<String> grown =
        BEFORE_THE_FREEZE.contains(baseline.getFileName().toString())
            ? Files.readAllLines(GROWN_RECORDS)
            : List.of();
    List<String> internal = Files.readAllLines(INTERNAL_SIGNATURES);
    assertThat(Incompatibilities.between(older, current, scratch))
        .filteredOn(change -> !grown.contains(change) && !internal.contains(change))
        .filteredOn(change -> !COMPATIBLE.containsKey(change))
        .as("keep the old declaration, deprecate it and forward; give new methods a default body")
        .isEmpty();
  }

  @Test
  void incompatible_changes_are_reported() throws IOException {
    var changed = new ClassFiles(new TreeMap<>(current.byName()));
    change(
        changed,
        "harness/client/http/Http",
        t -> t.methods.removeIf(m -> m.name.equals("following")));
    change(
        changed,
        "harness/cluster/Clocks",
        t -> t.visitMethod(ABSTRACT, "added", "()V", null, null));
    change(
        changed,
        "workloads/Counters",
        t ->
            t.methods.stream()
                .filter(m -> m.name.equals("exact"))
                .forEach(m -> m.exceptions.add("java/io/IOException")));
    change(changed, "harness/cluster/Storage", t -> t.visitPermittedSubclass("dev/ordeal/Only"));
    change(changed, "checkers/Anomaly", t -> t.visitRecordComponent("added", "I", null));
    change(changed, "checkers/Model$Illegal", t -> Collections.reverse(t.recordComponents));
    changed.byName().remove("dev/ordeal/results/report/Shell");

    var older = BaselineReader.read(Files.readAllLines(BASELINES.resolve("44d2ffe2.txt")));
    assertThat(Incompatibilities.between(older, changed, scratch))
        .contains(
            "dev.ordeal.harness.client.http.Http.following(): METHOD_REMOVED",
            "dev.ordeal.harness.cluster.Clocks.added(): METHOD_ADDED_TO_INTERFACE",
            "dev.ordeal.workloads.Counters.exact(): METHOD_NOW_THROWS_CHECKED_EXCEPTION",
            "dev.ordeal.harness.cluster.Storage: CLASS_NOW_NOT_EXTENDABLE",
            "dev.ordeal.checkers.Anomaly: RECORD_COMPONENTS_CHANGED (name, because, witness,"
                + " argument, breaks) -> (name, because, witness, argument, breaks, added)",
            "dev.ordeal.checkers.Model$Illegal: RECORD_COMPONENTS_CHANGED (name, because) ->"
                + " (because, name)",
            "dev.ordeal.results.report.Shell: CLASS_REMOVED");
  }

  @Test
  void the_reference_systems_are_covered() throws IOException {
    var changed = new ClassFiles(new TreeMap<>(current.byName()));
    change(
        changed,
        "systems/reference/ReferenceSystem",
        t -> t.methods.removeIf(m -> m.name.equals("client")));

    var older = BaselineReader.read(Files.readAllLines(BASELINES.resolve("64da2b38.txt")));
    assertThat(Incompatibilities.between(older, changed, scratch))
        .contains("dev.ordeal.systems.reference.ReferenceSystem.client(): METHOD_REMOVED");
  }

  @Test
  void a_baseline_survives_a_round_trip() {
    List<String> lines = BaselineWriter.print(current);
    assertThat(BaselineWriter.print(BaselineReader.read(lines))).isEqualTo(lines);
  }

  private static void change(ClassFiles classes, String name, Consumer<ClassNode> edit) {
    var type = new ClassNode();
    new ClassReader(classes.byName().get("dev/ordeal/" + name)).accept(type, 0);
    edit.accept(type);
    var writer = new ClassWriter(0);
    type.accept(writer);
    classes.byName().put(type.name, writer.toByteArray());
  }
}
