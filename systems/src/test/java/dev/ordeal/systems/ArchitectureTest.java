package dev.ordeal.systems;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.ordeal.systems.Library.Compiled.CLASSES;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.checkers.internal.recovery.AvailabilityOf;
import dev.ordeal.checkers.internal.recovery.RecoveryOf;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.UnstoredRuns;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the architecture rules: which modules and packages may depend on each other, and on which
 * libraries. The nested classes test that each question has one owner.
 */
@Tag("ci")
class ArchitectureTest {

  private static final String[] CHECKERS = {"dev.ordeal.history..", "dev.ordeal.checkers.."};

  /**
   * The entry points of the harness. They call the stages, which use other types of their package.
   */
  private static final DescribedPredicate<JavaClass> FACADES =
      JavaClass.Predicates.belongToAnyOf(
          Trial.class, Run.class, TrialAccess.class, UnstoredRuns.class);

  /** These packages both implement and use the internal packages below them. */
  private static final DescribedPredicate<JavaClass> BELOW_FRONTS =
      JavaClass.Predicates.resideOutsideOfPackages(
          "dev.ordeal.history.formats", "dev.ordeal.history.formats.internal",
          "dev.ordeal.results.report", "dev.ordeal.results.report.internal");

  @Nested
  class Modules extends ModuleRules {}

  @Nested
  class Calls extends CallRules {}

  @Nested
  class Events extends EventRules {}

  @Nested
  class Plans extends PlanRules {}

  @Nested
  class Runner extends RunnerRules {}

  @Nested
  class Verdicts extends VerdictRules {}

  @Test
  void checkers_use_no_clock_file_socket_or_randomness() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAnyPackage(CHECKERS)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.nio.file..", "java.net..", "java.util.random..")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.Random")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.io.File")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .check(CLASSES);
  }

  @Test
  void the_node_programs_depend_only_on_the_jdk() {
    var programs =
        resideIn("dev.ordeal.systems..")
            .and(JavaClass.Predicates.resideOutsideOfPackage("dev.ordeal.systems.reference.."));
    var jdk =
        JavaClass.Predicates.resideInAnyPackage(
            "java..", "com.sun.net.httpserver..", "org.jspecify.annotations..");
    ArchRuleDefinition.classes()
        .that(programs)
        .should()
        .onlyDependOnClassesThat(programs.or(jdk))
        .check(CLASSES);
  }

  @Test
  void no_class_uses_the_libraries_that_testcontainers_shades() {
    ArchRuleDefinition.noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.testcontainers.shaded..")
        .check(CLASSES);
  }

  @Test
  void the_toxiproxy_server_can_be_used_alone() {
    ArchRuleDefinition.classes()
        .that()
        .resideInAPackage("dev.ordeal.toxiproxy..")
        .and()
        .resideOutsideOfPackage("dev.ordeal.toxiproxy.junit..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "dev.ordeal.toxiproxy..",
            "java..",
            "javax.net.ssl..",
            "javax.security.auth.x500..",
            "com.google.gson..",
            "org.apache.hc.core5..",
            "org.jspecify.annotations..")
        .check(CLASSES);
  }

  @Test
  void only_the_isolated_adapter_uses_the_http2_library() {
    ArchRuleDefinition.noClasses()
        .that()
        .doNotHaveSimpleName("HttpCoreHpack")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.hc..")
        .orShould()
        .dependOnClassesThat()
        .haveSimpleName("HttpCoreHpack")
        .check(CLASSES);
  }

  @Test
  void the_real_proxies_are_driven_only_through_the_toxiproxy_client() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAnyPackage("dev.ordeal.harness..")
        .and()
        .resideOutsideOfPackages(
            "dev.ordeal.harness.internal.relay",
            "dev.ordeal.harness.internal.services",
            "dev.ordeal.harness.internal.containers.links")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage("dev.ordeal.toxiproxy..")
                .and(
                    JavaClass.Predicates.resideOutsideOfPackages(
                        "..internal.access", "..internal.certificates", "..internal.libc")))
        .check(CLASSES);
  }

  /**
   * The facades are exempt, because they delegate to packages that depend on the facades' own
   * package.
   */
  @Test
  void the_packages_of_the_checkers_form_no_cycle() {
    var classes =
        CLASSES
            .that(resideIn(CHECKERS))
            .that(BELOW_FRONTS)
            .that(
                DescribedPredicate.not(
                    JavaClass.Predicates.belongToAnyOf(
                        Checkers.class,
                        EvidenceOf.class,
                        AvailabilityOf.class,
                        RecoveryOf.class,
                        Progress.class)));
    slices().assignedFrom(new Packages()).should().beFreeOfCycles().check(classes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"results", "toxiproxy", "workloads", "systems"})
  void packages_below_one_another_form_no_cycle(String top) {
    var classes = CLASSES.that(resideIn("dev.ordeal." + top + "..")).that(BELOW_FRONTS);
    slices().assignedFrom(new Packages()).should().beFreeOfCycles().check(classes);
  }

  @Test
  void the_packages_of_the_harness_form_no_cycle_but_for_that_of_its_public_types() {
    var harness =
        CLASSES.that(resideIn("dev.ordeal.harness..")).that(DescribedPredicate.not(FACADES));
    slices().assignedFrom(new Packages()).should().beFreeOfCycles().check(harness);
  }

  /** The backends use the internal packages, which know only the interfaces in {@code cluster}. */
  @Test
  void the_internals_of_the_harness_depend_on_no_backend() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage("dev.ordeal.harness.internal..")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage("dev.ordeal.harness.cluster.*..")
                .and(JavaClass.Predicates.resideOutsideOfPackage("..cluster.internal..")))
        .check(CLASSES);
  }

  @Test
  void the_interfaces_of_a_cluster_do_not_depend_on_the_internals_of_the_harness() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAnyPackage("dev.ordeal.harness.cluster", "dev.ordeal.harness.cluster.internal..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.ordeal.harness.internal..")
        .check(CLASSES);
  }

  @Test
  void every_undecided_check_has_a_code() {
    ArchRuleDefinition.noClasses()
        .that()
        .doNotBelongToAnyOf(Verdict.class)
        .and()
        .resideOutsideOfPackage("dev.ordeal.results.report.internal")
        .should()
        .callMethod(Verdict.class, "unknown", String.class)
        .check(CLASSES);
  }

  @Test
  void the_stages_of_a_run_read_nothing_back_from_the_trial() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage("dev.ordeal.harness.internal..")
        .should()
        .dependOnClassesThat(FACADES)
        .check(CLASSES);
  }

  /** Assigns one slice per package, except that some packages belong to the slice of another. */
  private static final class Packages implements SliceAssignment {
    /**
     * The packages that implement supported types and use them, and those that signatures such as
     * {@code Node.rpc()} and {@code Client.Connector.open(Node)} tie together.
     */
    private static final Map<String, String> OWNERS =
        Map.ofEntries(
            Map.entry("checkers.internal.budget", "checkers"),
            Map.entry("checkers.services.internal", "checkers.services"),
            Map.entry("checkers.vocabulary.internal", "checkers.vocabulary"),
            Map.entry("harness.client", "harness"),
            Map.entry("harness.client.internal", "harness"),
            Map.entry("harness.cluster", "harness"),
            Map.entry("harness.cluster.internal.capabilities", "harness"),
            Map.entry("harness.cluster.processes.internal", "harness.cluster.processes"),
            Map.entry("harness.cluster.running.internal", "harness.cluster.running"),
            Map.entry("harness.internal.interpreter", "harness"),
            Map.entry("history.internal", "history"),
            Map.entry("results.internal.store", "results"),
            Map.entry("results.run.internal", "results.run"),
            Map.entry("toxiproxy.internal.proxy", "toxiproxy.proxy"));

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName().replace("dev.ordeal.", "");
      return type.getPackageName().startsWith("dev.ordeal.")
          ? SliceIdentifier.of(OWNERS.getOrDefault(name, name))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "packages";
    }
  }

  private static DescribedPredicate<JavaClass> resideIn(String... packages) {
    return JavaClass.Predicates.resideInAnyPackage(packages);
  }
}
