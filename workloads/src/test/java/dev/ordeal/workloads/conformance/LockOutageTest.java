package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Locks;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link Locks#exclusive} with a server that is down for longer than any usual hold. */
class LockOutageTest {
  private static final int SEEDS = 10;
  private static final int FREE = -1;
  private static final Duration KILL = ofSeconds(3);
  private static final Duration DOWNTIME = ofSeconds(5);

  @TempDir private Path store;

  /** What a client gets while the server is down. */
  enum Symptom {
    REFUSED,
    NO_RESPONSE,
    ERROR
  }

  /** A lock server whose clients keep their connections, and notice a crash at the next request. */
  private final class Server {
    final Testbed testbed;
    final long seed;
    int holder = FREE;
    int crashes;

    Server(long seed, boolean isDurable) {
      this.seed = seed;
      testbed = new Testbed(new SplittableRandom(seed), 1, Set.of());
      testbed.onKill(
          nodes -> {
            crashes++;
            holder = isDurable ? holder : FREE;
          });
    }

    Op serve(Op op) {
      boolean acquires = op.f().equals("acquire");
      if (holder != (acquires ? FREE : op.process())) {
        return op.fail("rejected");
      }
      holder = acquires ? op.process() : FREE;
      return op.ok();
    }

    Client.Connector connector(Symptom symptom) {
      return testbed.inVirtualTime(
          node -> {
            if (symptom == Symptom.REFUSED && !testbed.isUp(node.name())) {
              throw new ConnectException("Connection refused");
            }
            int connectedAfter = testbed.isUp(node.name()) ? crashes : -1;
            var cause = symptom == Symptom.ERROR ? FailureCause.ERROR : FailureCause.NO_RESPONSE;
            return op -> connectedAfter == crashes ? serve(op) : op.info(cause, "down");
          });
    }

    Trial trial(Client.Connector connector) {
      return Trial.named("lock")
          .on(testbed.cluster)
          .workload(Locks.exclusive(connector))
          .faults(new Outage(testbed, testbed.nodes(), KILL, DOWNTIME))
          .concurrency(4)
          .time(ofSeconds(14))
          .seed(seed)
          .store(RunStore.at(store))
          .quiet();
    }
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, 14", "NO_RESPONSE, 14", "ERROR, 14", "REFUSED, 6"})
  void a_server_that_forgets_its_holder_is_invalid(Symptom symptom, int seconds) {
    int found = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var server = new Server(seed, false);
      Run run = server.trial(server.connector(symptom)).time(ofSeconds(seconds)).run();
      var names = run.verdict().anomalies().stream().map(Anomaly::name).toList();
      found += names.contains("mutual-exclusion") ? 1 : 0;
    }
    assertThat(found).as("a kill may also meet a free lock").isGreaterThan(SEEDS / 2);
  }

  @ParameterizedTest
  @EnumSource
  void a_server_that_keeps_its_holder_is_valid(Symptom symptom) {
    for (long seed = 0; seed < SEEDS; seed++) {
      var server = new Server(seed, true);
      server.trial(server.connector(symptom)).run().assertValid();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 200})
  void the_timeouts_of_waiting_clients_do_not_prolong_a_hold(int timeout) {
    var server = new Server(1, true);
    AsyncClient blocking =
        op -> {
          Op result =
              server.testbed.isUp("n1")
                  ? server.serve(op)
                  : op.fail(FailureCause.NOT_SENT, "connection refused");
          boolean waits = result.cause() == FailureCause.REJECTED && op.f().equals("acquire");
          var completion = new CompletableFuture<Op>();
          server.testbed.after(
              ofMillis(waits ? timeout : 1).toNanos(),
              () ->
                  completion.complete(
                      waits ? op.fail(FailureCause.NO_RESPONSE, "timeout") : result));
          return completion;
        };

    Run run = server.trial(node -> blocking).run();

    long period = ofSeconds(2).toNanos();
    assertThat(run.history().oks("acquire").map(grant -> grant.time() / period))
        .as("the periods of 2 s with a grant, before and after the outage")
        .contains(0L, 4L, 5L, 6L);
  }
}
