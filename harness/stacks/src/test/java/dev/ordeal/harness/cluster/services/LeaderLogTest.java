package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Progress;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class LeaderLogTest {
  @TempDir private Path folder;

  @Test
  void a_run_records_changes_of_the_leader_without_using_the_links_of_clients() throws IOException {
    var polls = new CountDownLatch(3);
    Set<String> asked = ConcurrentHashMap.newKeySet();
    var workload =
        new Workload(
            "one",
            node ->
                op -> {
                  polls.await();
                  return op.ok();
                },
            Generators.invoke("ask"),
            Generators.nothing(),
            "progress",
            new Progress("ask", "a response"));
    try (var stub = new Caller("db", "127.0.0.1", 0)) {
      String address = "127.0.0.1:" + stub.address().getPort();
      var backend =
          RunningBackend.at(address, address)
              .leader(nodes -> {
                asked.add(nodes.get(0).hostPort().toString());
                polls.countDown();
                return Optional.of(nodes.get(polls.getCount() == 2 ? 0 : 1));
              });
      var run =
          Trial.named("leaders")
              .faults(NoFaults.PLAN)
              .store(RunStore.at(folder).withoutReports())
              .quiet()
              .on(backend)
              .workload(workload)
              .time(Duration.ofMinutes(1))
              .recovery(Duration.ofMillis(100))
              .run();
      assertThat(Files.readAllLines(run.directory().resolve("leaders.txt")))
          .map(line -> line.replaceFirst("\\d+ ", ""))
          .containsExactly("n1", "n2");
      assertThat(asked).containsExactly(address);
    }
  }
}
