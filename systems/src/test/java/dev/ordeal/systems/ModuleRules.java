package dev.ordeal.systems;

import static dev.ordeal.systems.Library.Compiled.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.ordeal.systems.Library.Source;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the table of modules on the design page. */
abstract class ModuleRules {
  /** The internal packages that other artifacts may use. The parts of one artifact may use any. */
  private static final Set<String> EXPORTED =
      Set.of(
          "checkers.actions.internal",
          "checkers.anomalies.internal",
          "checkers.internal.audit",
          "checkers.internal.custom",
          "checkers.internal.endings",
          "checkers.internal.events",
          "checkers.internal.experiments",
          "checkers.internal.facts",
          "checkers.internal.finalstate",
          "checkers.internal.judge",
          "checkers.internal.names",
          "checkers.internal.recovery",
          "checkers.internal.rules",
          "checkers.internal.thresholds",
          "checkers.internal.timeline",
          "checkers.logs.internal",
          "checkers.services.internal",
          "checkers.store.internal",
          "checkers.transactions.internal.state",
          "checkers.vocabulary.internal",
          "harness.client.internal",
          "harness.cluster.internal",
          "harness.cluster.internal.capabilities",
          "harness.internal",
          "harness.internal.interpreter",
          "harness.internal.json",
          "harness.internal.phases",
          "harness.internal.platform",
          "harness.internal.run",
          "harness.internal.run.configure",
          "harness.internal.run.execute",
          "harness.internal.run.judge",
          "harness.internal.run.start",
          "harness.internal.run.store",
          "harness.internal.supervision",
          "harness.internal.time",
          "history.formats.internal",
          "history.internal",
          "history.internal.fields",
          "history.internal.ids",
          "results.internal.contents",
          "results.internal.environment",
          "results.internal.recheck",
          "results.internal.secrets",
          "results.internal.store",
          "results.report.internal",
          "results.run.internal",
          "toxiproxy.internal.access",
          "toxiproxy.internal.certificates",
          "toxiproxy.internal.gateway",
          "toxiproxy.internal.libc",
          "toxiproxy.proxy.internal.ports");

  private static final Map<String, String> MODULE_OF_PACKAGE =
      Library.SOURCES.stream()
          .collect(Collectors.toMap(Source::packageName, Source::module, (first, other) -> first));

  @Test
  void each_package_is_in_exactly_one_module() {
    assertThat(Library.SOURCES)
        .filteredOn(one -> !one.module().equals(MODULE_OF_PACKAGE.get(one.packageName())))
        .extracting(Source::name)
        .isEmpty();
    assertThat(CLASSES.stream().map(JavaClass::getPackageName).distinct())
        .filteredOn(name -> !name.matches("dev\\.ordeal\\.(systems|testing).*"))
        .containsExactlyInAnyOrderElementsOf(MODULE_OF_PACKAGE.keySet());
  }

  @Test
  void a_module_uses_only_those_in_its_row() {
    var offences = new TreeSet<String>();
    forEachDependency((from, to) -> {
      String module = MODULE_OF_PACKAGE.get(from.getPackageName());
      if (module != null && !mayUse(module, MODULE_OF_PACKAGE.get(to.getPackageName()))) {
        offences.add(from.getName() + " uses " + to.getName());
      }
    });
    assertThat(offences).isEmpty();
  }

  @Test
  void other_artifacts_use_exactly_the_exported_internal_packages() {
    var used = new TreeSet<String>();
    forEachDependency((from, to) -> {
      if (to.getPackageName().contains(".internal") && !artifact(from).equals(artifact(to))) {
        used.add(to.getPackageName().replace("dev.ordeal.", ""));
      }
    });
    assertThat(used).containsExactlyInAnyOrderElementsOf(EXPORTED);
  }

  @Test
  void no_package_is_named_shared() {
    assertThat(MODULE_OF_PACKAGE.keySet()).noneMatch(name -> name.contains(".shared"));
  }

  private static boolean mayUse(String module, String other) {
    return module.equals(other)
        || Library.MODULES.get(module).stream().anyMatch(used -> mayUse(used, other));
  }

  private static String artifact(JavaClass type) {
    return type.getPackageName().split("\\.")[2].replace("history", "checkers");
  }

  private static void forEachDependency(BiConsumer<JavaClass, JavaClass> action) {
    for (JavaClass from : CLASSES) {
      from.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .distinct()
          .filter(to -> MODULE_OF_PACKAGE.containsKey(to.getPackageName()))
          .forEach(to -> action.accept(from, to));
    }
  }
}
