package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.nemesis.internal.experiments.catalogue.Discoveries;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the default plan tests what a service declares, or says that it does not. */
@Tag("ci")
class DeclaredServicesTest {
  @TempDir private Path folder;
  private final List<String> leftOut = new ArrayList<>();

  private static Service program(String name) {
    return Service.java(name, Counting.class)
        .arguments("${port}", "CORRECT")
        .probe(Question.none());
  }

  private static Service stub() {
    return Service.stub(
            "db",
            () -> new ServerSocket(0, 50, InetAddress.getLoopbackAddress()),
            ServerSocket::getLocalSocketAddress)
        .http();
  }

  /** Returns the experiments of the service {@code db}. */
  private List<String> experiments(Service entry) throws IOException {
    var site = new Site(1, folder, Files.createDirectories(folder.resolve("data")));
    try (var cluster = Stack.of(entry).open(site)) {
      return StackExperiments.of(Plan.everything(), cluster, leftOut::add, true)
          .orElseThrow()
          .experiments(Discoveries.NONE)
          .stream()
          .filter(experiment -> experiment.target().equals("db"))
          .map(Procedure::form)
          .toList();
    }
  }

  @Test
  void a_stub_fails_over() throws IOException {
    var forms = experiments(program("app").dependsOn(stub().withHostName().failsOver()));

    if (OS.LINUX.isCurrentOs()) {
      assertThat(forms).containsExactly("fail over to another address");
    } else {
      assertThat(leftOut).anyMatch(line -> line.contains("failover"));
    }
  }

  @Test
  void the_failover_of_an_exempt_service_is_not_tested() throws IOException {
    experiments(program("app").dependsOn(stub().failsOver().exemptFromFaults()));

    assertThat(leftOut).contains("The failover of db was left out: it is exempt from faults.");
  }

  @Test
  void the_failover_of_a_service_without_dependents_is_not_tested() throws IOException {
    experiments(program("db").failsOver());

    assertThat(leftOut).anyMatch(line -> line.startsWith("The failover of db was left out"));
  }

  @Test
  void the_version_of_a_dependency_is_deployed() throws IOException {
    var db = program("db").version("v2", program("db"));

    assertThat(experiments(program("app").dependsOn(db))).contains("deploy");
  }
}
