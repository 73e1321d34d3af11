package dev.ordeal.workloads.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Workload;
import dev.ordeal.workloads.Sets;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests that every built-in workload has an entry in the conformance suite, and that every entry
 * lists bugs.
 */
class CoverageTest {
  @Test
  void every_public_method_that_returns_a_workload_has_an_entry() throws Exception {
    var covered =
        Entries.all().stream().map(Entry::factory).collect(Collectors.toCollection(TreeSet::new));

    assertThat(covered).containsExactlyElementsOf(factories());
  }

  @Test
  void every_entry_has_bugs() {
    assertThat(Entries.all()).allSatisfy(entry -> assertThat(entry.bugs()).hasSizeGreaterThan(1));
  }

  private static Set<String> factories()
      throws IOException, URISyntaxException, ClassNotFoundException {
    Path root = Path.of(Sets.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    var factories = new TreeSet<String>();
    try (var files = Files.walk(root)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        String name =
            root.relativize(file).toString().replaceAll("\\.class$", "").replaceAll("[/\\\\]", ".");
        Class<?> type = Class.forName(name, false, Sets.class.getClassLoader());
        if (Modifier.isPublic(type.getModifiers())) {
          Arrays.stream(type.getMethods())
              .filter(method -> method.getReturnType() == Workload.class)
              .forEach(method -> factories.add(type.getSimpleName() + "." + method.getName()));
        }
      }
    }
    return factories;
  }
}
