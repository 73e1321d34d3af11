package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Caches;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.Jobs;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the write that follows final reads which have used up the recovery time. */
@Tag("ci")
class WriteProbeTest {
  @TempDir private Path store;

  private final Testbed testbed = new Testbed(new SplittableRandom(1), 3, Set.of());
  private final List<Long> elements = new ArrayList<>();

  private Trial trial(Workload workload) {
    return Trial.named("final")
        .faults(NoFaults.PLAN)
        .on(testbed.cluster)
        .workload(workload)
        .time(Testbed.TIME)
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  private boolean isBefore(Duration afterHeal) {
    return testbed.now() < Testbed.TIME.plus(afterHeal).toNanos();
  }

  static Stream<Arguments> probingWorkloads() {
    return Stream.of(true, false)
        .flatMap(recovers ->
            Stream.of("set", "store", "cache", "counter", "jobs", "appends")
                .map(name -> Arguments.of(name, recovers)));
  }

  @ParameterizedTest
  @MethodSource("probingWorkloads")
  void standbys_that_reject_reads_do_not_prevent_the_write_probe(String name, boolean recovers) {
    UnaryOperator<Client> primary =
        client ->
            op -> {
              boolean rejects =
                  (op.f() + op.value()).matches("(add|write|increment|enqueue|txn.*append).*")
                      && testbed.now() > Testbed.TIME.toNanos() / 2
                      && (!recovers || isBefore(ofSeconds(8)));
              return rejects ? op.fail("read-only") : client.invoke(op);
            };
    Client standby = op -> op.fail("not the primary");
    var workload =
        inMemory(
            name, client -> node -> node.name().equals("n1") ? primary.apply(client) : standby);

    var run = trial(workload).run();

    assertThat(run.text()).contains(recovers ? "is VALID" : "is INCONCLUSIVE");
  }

  private Workload inMemory(String name, Function<Client, Client.Connector> connector) {
    var count = new AtomicLong();
    var lists = new HashMap<Object, List<Object>>();
    var steps = Map.of("increment", 1, "decrement", -1);
    Client counter = op -> op.ok(count.addAndGet(steps.getOrDefault(op.f(), 0)));
    Client database =
        op ->
            op.ok(
                ((List<?>) op.value())
                    .stream().map(step -> FinalPhaseTest.apply((List<?>) step, lists)).toList());
    return switch (name) {
      case "set" -> Sets.durable(connector.apply(Clients.set(elements)));
      case "store" -> Stores.of(connector.apply(Clients.store(new HashMap<>()))).durable();
      case "cache" ->
          Caches.staleFor(connector.apply(Clients.store(new HashMap<>())), ofMillis(100));
      case "counter" -> Counters.of(connector.apply(counter)).durable();
      case "jobs" -> Jobs.durable(connector.apply(Clients.jobs(new ArrayDeque<>())));
      default -> Appends.of(connector.apply(database)).strictlySerializable();
    };
  }

  @Test
  void the_write_probe_does_not_hide_the_loss_of_the_key_that_it_writes() {
    var values = new HashMap<Long, Long>();
    Client store =
        Clients.store(
            key -> key == 0 && !isBefore(Duration.ZERO) ? null : values.get(key), values::put);
    Client busy =
        op ->
            op.f().equals("write") && !isBefore(ofMillis(-300)) && isBefore(Duration.ZERO)
                ? op.fail("busy")
                : store.invoke(op);

    var run =
        trial(Stores.of(node -> busy).pace(500, 0.01).durable()).run().assertAnomaly("lost-write");

    assertThat(run.history().get(run.history().size() - 1).f()).isEqualTo("write");
  }

  @Test
  void reads_that_settle_at_the_last_moment_do_not_prevent_the_write_probe() {
    Clients.Accepting adding =
        element -> {
          if (testbed.now() > Testbed.TIME.toNanos() / 2) {
            throw new IllegalStateException("read-only");
          }
          elements.add(element);
        };
    var late =
        Sets.durable(
            node -> Clients.set(adding, () -> isBefore(ofMillis(19_800)) ? List.of() : elements));

    assertThat(trial(late).run().text())
        .contains("No add operation succeeded after the final heal");
  }

  @Test
  void timeouts_that_begin_after_the_recovery_time_are_no_violation() {
    Client set = Clients.set(elements);
    AsyncClient primary =
        op -> {
          if (!op.f().equals("add") || testbed.now() <= Testbed.TIME.toNanos() / 2) {
            return CompletableFuture.completedFuture(FinalPhaseTest.invoke(set, op));
          }
          var done = new CompletableFuture<Op>();
          testbed.after(
              ofSeconds(1).toNanos(), () -> done.completeExceptionally(new TimeoutException()));
          return done;
        };
    Client standby = op -> op.fail("not the primary");
    var workload = Sets.durable(node -> node.name().equals("n1") ? primary : standby);

    assertThat(trial(workload).recovery(ofSeconds(20)).run().text()).contains("is INCONCLUSIVE");
  }
}
