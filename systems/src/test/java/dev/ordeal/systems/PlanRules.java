package dev.ordeal.systems;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.ordeal.systems.Library.Compiled.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import dev.ordeal.harness.cluster.internal.capabilities.RunShrinker;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Trigger;
import java.util.ArrayList;
import java.util.ServiceLoader;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests that plans are values, which one class interprets. */
abstract class PlanRules {

  /** A plan may recognise its own type, and an exploration the timelines that it produces. */
  @Test
  void only_the_compiler_distinguishes_the_types_of_plans() {
    var tests = new TreeSet<String>();
    for (JavaClass origin : CLASSES) {
      var tested = new ArrayList<JavaClass>();
      origin.getInstanceofChecks().forEach(check -> tested.add(check.getRawType()));
      origin.getReferencedClassObjects().forEach(literal -> tested.add(literal.getRawType()));
      tested.stream()
          .filter(type -> type.isAssignableTo(Plan.class) && !type.isEquivalentTo(Plan.class))
          .filter(type -> !type.equals(origin))
          .forEach(type -> tests.add(origin.getSimpleName() + " " + type.getSimpleName()));
    }
    assertThat(tests)
        .filteredOn(test -> !test.startsWith("CompiledPlan "))
        .containsExactly("Injections Timeline", "Scenario Timeline");
  }

  /** The facades forward to the parser, the catalogue and the compiler, which use their package. */
  @Test
  void the_packages_of_the_nemesis_form_no_cycle() {
    var facades =
        JavaClass.Predicates.assignableTo(NamedPlan.class)
            .or(JavaClass.Predicates.equivalentTo(Plan.class))
            .or(JavaClass.Predicates.equivalentTo(Trigger.class));
    slices()
        .matching("dev.ordeal.(**)")
        .should()
        .beFreeOfCycles()
        .check(
            CLASSES
                .that(JavaClass.Predicates.resideInAPackage("dev.ordeal.nemesis.."))
                .that(DescribedPredicate.not(facades)));
  }

  /** Explorations build and run plans. The harness reaches them only through a service. */
  @Test
  void plans_do_not_depend_on_explorations() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage("dev.ordeal.nemesis..")
        .and()
        .resideOutsideOfPackage("..explore..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.ordeal.nemesis.explore..")
        .check(CLASSES);
    assertThat(ServiceLoader.load(RunShrinker.class)).hasSize(1);
  }
}
