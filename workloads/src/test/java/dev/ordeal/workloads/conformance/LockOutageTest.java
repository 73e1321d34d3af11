package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.Locks;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link Locks#exclusive} with a server that is down for longer than any usual hold. */
@Tag("ci")
class LockOutageTest {
  private static final int SEEDS = 3;
  private static final int CLIENTS = 4;
  private static final int FREE = -1;
  private static final Duration KILL = ofSeconds(3);
  private static final Duration DOWNTIME = ofSeconds(5);
  private static final Duration POLL = ofMillis(5);
  private static final String FINDING = "check-undecided:lock-state";
  private static final String KEPT_OUT = "A slow restart, a grace period or an orphaned lock";

  @TempDir private Path store;

  /** What a client gets while the server is down. */
  enum Symptom {
    REFUSED,
    NO_RESPONSE,
    ERROR,
    /** The client mistakes the error of an acquire for a rejection. */
    REJECTED
  }

  /** What a client gets while a restarted server grants no lock yet. */
  enum Grace {
    /** An acquire is rejected, and a release succeeds. */
    REJECTS,
    /** An acquire blocks, and a release succeeds. */
    BLOCKS,
    /** Both wait, as behind a pool or a proxy. */
    QUEUES
  }

  /** A lock server whose clients keep their connections, and notice a crash at the next request. */
  private final class Server {
    final Testbed testbed;
    final long seed;
    int holder = FREE;
    int crashes;
    Duration clientTimeout = ofSeconds(8);

    Server(long seed, boolean isDurable) {
      this.seed = seed;
      testbed = new Testbed(new SplittableRandom(seed), 1, Set.of());
      testbed.onKill(nodes -> {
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
      return testbed.inVirtualTime(node -> {
        if (symptom == Symptom.REFUSED && !testbed.isUp(node.name())) {
          throw new ConnectException("Connection refused");
        }
        int connectedAfter = testbed.isUp(node.name()) ? crashes : -1;
        var cause = symptom == Symptom.ERROR ? FailureCause.ERROR : FailureCause.NO_RESPONSE;
        return op -> {
          if (connectedAfter == crashes) {
            return serve(op);
          }
          return symptom == Symptom.REJECTED
                  && op.f().equals("acquire")
                  && !testbed.isUp(node.name())
              ? op.fail("held")
              : op.info(cause, "down");
        };
      });
    }

    /** Returns clients whose pool waits for the server, and whose release never fails. */
    Client.Connector pooled(Duration timeout, UnaryOperator<Op> onTimeout) {
      AsyncClient client =
          op -> {
            var completion = new CompletableFuture<Op>();
            poll(op, timeout.dividedBy(POLL), completion);
            return completion.thenApply(
                result -> result.type() == Op.Type.OK ? result : onTimeout.apply(op));
          };
      return node -> client;
    }

    Client.Connector blocking() {
      return pooled(ofSeconds(3), op -> op.info(FailureCause.NO_RESPONSE, "timeout"));
    }

    /** Returns blocking clients, some of whose releases are lost. */
    Client.Connector losingReleases(Predicate<Op> isLost) {
      return node -> {
        var client = (AsyncClient) blocking().connect(node);
        return (AsyncClient)
            op ->
                op.f().equals("release") && isLost.test(op)
                    ? delayed(op.info(FailureCause.NO_RESPONSE, "lost"), POLL)
                    : client.begin(op);
      };
    }

    /** Returns clients whose acquires behave differently once the server has restarted. */
    Client.Connector afterRestart(BiFunction<Op, AsyncClient, CompletionStage<Op>> acquire) {
      return node -> {
        var client = (AsyncClient) connector(Symptom.REFUSED).connect(node);
        return (AsyncClient)
            op ->
                op.f().equals("acquire") && crashes > 0 && testbed.isUp("n1")
                    ? acquire.apply(op, client)
                    : client.begin(op);
      };
    }

    /**
     * Returns clients that cannot tell a held lock from a restarted server that grants none yet.
     */
    Client.Connector withGracePeriod(Duration latency, UnaryOperator<Op> release) {
      return node -> {
        var client = (AsyncClient) connector(Symptom.REFUSED).connect(node);
        return (AsyncClient)
            op ->
                crashes > 0 && testbed.isUp("n1") && testbed.now() < ofSeconds(11).toNanos()
                    ? delayed(
                        op.f().equals("acquire") ? op.fail("rejected") : release.apply(op), latency)
                    : client.begin(op);
      };
    }

    /** Returns clients of a server that grants no lock for some time after each restart. */
    Client.Connector starting(Grace grace, Duration length) {
      long[] lastDown = {Long.MIN_VALUE};
      BooleanSupplier isReady =
          () -> {
            lastDown[0] = testbed.isUp("n1") ? lastDown[0] : testbed.now();
            return testbed.now() > lastDown[0] + length.toNanos();
          };
      AsyncClient client =
          op -> {
            boolean acquires = op.f().equals("acquire");
            if (grace != Grace.REJECTS) {
              boolean skipsGrace = !acquires && grace == Grace.BLOCKS;
              return waiting(op, () -> isReady.getAsBoolean() || skipsGrace);
            }
            Op result = isReady.getAsBoolean() ? serve(op) : op.fail("rejected");
            return testbed.isUp("n1")
                ? delayed(acquires ? result : op.ok(), POLL)
                : delayed(op.fail(FailureCause.NOT_SENT, "refused"), POLL);
          };
      return node -> client;
    }

    /** Waits for the server and the lock, but not for longer than the clients' timeout. */
    CompletionStage<Op> waiting(Op op, BooleanSupplier isServed) {
      long timeout = testbed.now() + clientTimeout.toNanos();
      var completion = new CompletableFuture<Op>();
      Runnable attempt =
          new Runnable() {
            @Override
            public void run() {
              if (isServed.getAsBoolean()
                  && testbed.isUp("n1")
                  && (serve(op).type() == Op.Type.OK || op.f().equals("release"))) {
                completion.complete(op.ok());
              } else if (testbed.now() > timeout) {
                completion.complete(op.fail(FailureCause.NO_RESPONSE, "timeout"));
              } else {
                testbed.after(1 + testbed.upTo(POLL.multipliedBy(2)), this);
              }
            }
          };
      testbed.after(POLL.toNanos(), attempt);
      return completion;
    }

    /** Returns blocking clients whose calls fail once a crash has broken their connection. */
    Client.Connector losingConnections() {
      return _ -> {
        int connectedAfter = crashes;
        BooleanSupplier isConnected = () -> connectedAfter == crashes;
        return (AsyncClient)
            op -> {
              var completion = waiting(op, isConnected).toCompletableFuture();
              resetUnless(isConnected, op, completion);
              return completion;
            };
      };
    }

    private void resetUnless(BooleanSupplier isConnected, Op op, CompletableFuture<Op> completion) {
      testbed.after(
          POLL.toNanos(),
          () -> {
            if (!isConnected.getAsBoolean()) {
              completion.complete(op.info(FailureCause.NO_RESPONSE, "reset"));
            } else if (!completion.isDone()) {
              resetUnless(isConnected, op, completion);
            }
          });
    }

    Trial killedOnce(Client.Connector connector) {
      var kill = new Outage(testbed, testbed.nodes(), ofMillis(1500), ofMillis(200), 1);
      return trial(connector).faults(kill).time(ofSeconds(3));
    }

    Outage kills(Duration gap, int times) {
      return new Outage(testbed, testbed.nodes(), gap, ofMillis(100), times);
    }

    CompletionStage<Op> delayed(Op result, Duration delay) {
      var completion = new CompletableFuture<Op>();
      testbed.after(delay.toNanos(), () -> completion.complete(result));
      return completion;
    }

    private void poll(Op op, long retries, CompletableFuture<Op> completion) {
      testbed.after(
          1 + testbed.upTo(POLL.multipliedBy(2)),
          () -> {
            if (!testbed.isUp("n1")) {
              poll(op, retries, completion);
            } else if (serve(op).type() == Op.Type.OK || op.f().equals("release")) {
              completion.complete(op.ok());
            } else if (retries > 0) {
              poll(op, retries - 1, completion);
            } else {
              completion.complete(op.fail("held"));
            }
          });
    }

    Trial killedTwice(Client.Connector connector) {
      return trial(connector).faults(kills(ofSeconds(9), 2)).time(ofSeconds(30));
    }

    Trial trial(Client.Connector connector) {
      return withoutFaults(connector).faults(new Outage(testbed, testbed.nodes(), KILL, DOWNTIME));
    }

    Trial withoutFaults(Client.Connector connector) {
      return Trial.named("lock")
          .faults(NoFaults.PLAN)
          .on(testbed.cluster)
          .workload(Locks.exclusive(connector))
          .concurrency(CLIENTS)
          .time(ofSeconds(14))
          .seed(seed)
          .store(RunStore.at(store).withoutReports())
          .quiet();
    }
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, 14", "NO_RESPONSE, 14", "ERROR, 14", "REFUSED, 6"})
  void a_server_that_forgets_its_holder_is_invalid(Symptom symptom, int seconds) {
    assertEachRun(
        false,
        server -> server.trial(server.connector(symptom)).time(ofSeconds(seconds)),
        run -> run.assertAnomaly("mutual-exclusion"));
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, 14", "NO_RESPONSE, 14", "ERROR, 14", "REFUSED, 6"})
  void a_server_that_keeps_its_holder_is_valid(Symptom symptom, int seconds) {
    assertEachRun(
        true,
        server -> server.trial(server.connector(symptom)).time(ofSeconds(seconds)),
        Run::assertValid);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 900})
  void an_acquire_may_wait_for_a_while_before_it_is_rejected(int millis) {
    Function<Server, Trial> trial =
        server -> server.killedTwice(server.pooled(ofMillis(millis), op -> op.fail("held")));
    assertEachRun(true, trial, Run::assertValid);
    assertEachRun(false, trial, run -> run.assertAnomaly("mutual-exclusion"));
  }

  @ParameterizedTest
  @CsvSource({"false, 30", "true, 30", "false, 19"})
  void a_blocking_acquire_shows_whether_the_holder_is_known(boolean isLeased, int seconds) {
    Function<Server, Trial> trial =
        server ->
            server
                .killedTwice(server.blocking())
                .time(ofSeconds(seconds))
                .workload(
                    isLeased
                        ? Locks.exclusive(server.blocking(), ofMillis(200))
                        : Locks.exclusive(server.blocking()));
    assertEachRun(true, trial, Run::assertValid);
    assertEachRun(false, trial, run -> run.assertAnomaly("mutual-exclusion"));
  }

  @ParameterizedTest
  @EnumSource
  void a_slow_restart_never_passes_for_a_holder(Grace grace) {
    for (int millis : new int[] {100, 120, 150, 500, 1000, 1500, 2000, 3000, 5000}) {
      var server = new Server(millis, false);
      Run run = server.trial(server.starting(grace, ofMillis(millis))).run();
      assertThat(run.outcome()).as("seed and milliseconds %d", millis).isNotEqualTo(Outcome.VALID);
    }
  }

  /** These outages end just after the release, which follows the restart by 3.81 s. */
  @ParameterizedTest
  @EnumSource(names = {"BLOCKS", "QUEUES"})
  void one_crash_cannot_tell_a_slow_handover_from_the_end_of_an_outage(Grace grace) {
    for (int millis = 3840; millis < 4000; millis += 20) {
      var server = new Server(millis, false);
      Run run = server.trial(server.starting(grace, ofMillis(millis))).run();
      assertThatCode(() -> assertUndecided(run, "after the kill of n1"))
          .as("seed and milliseconds %d", millis)
          .doesNotThrowAnyException();
    }
  }

  /** The lock is free for about a tenth of the time. */
  @Test
  void the_first_crash_meets_a_holder_whenever_it_is_due() {
    for (int millis = 0; millis < 400; millis += 10) {
      var server = new Server(1, false);
      Trial trial = server.trial(server.connector(Symptom.REFUSED)).time(ofSeconds(2));
      Run run = trial.faults(server.kills(ofMillis(millis), 1)).run();
      assertThat(run.outcome()).as("seed 1, at %d ms", millis).isEqualTo(Outcome.INVALID);
    }
  }

  /** Some of these outages end at about the release of the first hold. */
  @ParameterizedTest
  @EnumSource
  void an_outage_that_ends_with_one_hold_is_exposed_by_the_next(Grace grace) {
    for (int step = 0; step <= 10; step++) {
      int millis = (1270 + 23 * step) * (grace == Grace.REJECTS ? 1 : 3);
      var server = new Server(millis, false);
      Trial trial = server.trial(server.starting(grace, ofMillis(millis)));
      Run run = trial.faults(server.kills(ofSeconds(6), 4)).time(ofSeconds(30)).run();
      assertThat(run.outcome()).as("seed and milliseconds %d", millis).isEqualTo(Outcome.INVALID);
    }
  }

  /** A slow handover asks for a long hold, which must not swallow all the crashes. */
  @ParameterizedTest
  @CsvSource({"7, 2", "3, 3"})
  void a_slow_blocking_lock_is_valid_under_few_crashes(int gap, int kills) {
    assertEachRun(
        true,
        server -> {
          AsyncClient slow =
              op ->
                  server
                      .waiting(op, () -> true)
                      .thenCompose(result -> server.delayed(result, ofMillis(50)));
          return server
              .trial(node -> slow)
              .faults(server.kills(ofSeconds(gap), kills))
              .time(ofSeconds(25));
        },
        Run::assertValid);
  }

  @ParameterizedTest
  @CsvSource({"0, 20", "5, 20", "20, 20", "50, 40"})
  void one_crash_in_a_short_run_decides_a_blocking_lock(int latency, int recovery) {
    Function<Server, Trial> trial =
        server -> {
          server.clientTimeout = ofSeconds(60);
          AsyncClient slow =
              op ->
                  server
                      .waiting(op, () -> true)
                      .thenCompose(result -> server.delayed(result, ofMillis(latency)));
          return server.killedOnce(_ -> slow).recovery(ofSeconds(recovery));
        };
    assertEachRun(true, trial, Run::assertValid);
    assertEachRun(false, trial, run -> run.assertAnomaly("mutual-exclusion"));
  }

  /** No blocked client times out, so nothing else would show that the lock is orphaned. */
  @Test
  void a_release_on_a_connection_that_the_crash_broke_is_repeated() {
    Function<Server, Trial> trial =
        server -> {
          server.clientTimeout = ofSeconds(60);
          return server.killedOnce(server.losingConnections());
        };
    assertEachRun(true, trial, Run::assertValid);
    assertEachRun(false, trial, run -> run.assertAnomaly("mutual-exclusion"));
  }

  /** The server would grant the lock to a call that Ordeal has abandoned. */
  @Test
  void clients_that_are_blocked_when_the_load_ends_get_their_turn() {
    assertEachRun(
        true,
        server -> {
          AsyncClient blocking = op -> server.waiting(op, () -> true);
          return server.withoutFaults(node -> blocking);
        },
        run ->
            assertThat(run.assertValid().history().clientOps())
                .noneMatch(op -> op.type() == Op.Type.INFO));
  }

  @Test
  void a_server_that_takes_any_release_for_that_of_its_unknown_holder_is_invalid() {
    assertEachRun(
        false,
        server -> {
          int[] known = {0};
          AsyncClient client =
              op -> {
                if (!server.testbed.isUp("n1")) {
                  return server.delayed(op.fail(FailureCause.NOT_SENT, "refused"), POLL);
                } else if (known[0] == server.crashes) {
                  return server.delayed(server.serve(op), POLL);
                }
                boolean releases = op.f().equals("release");
                known[0] = releases ? server.crashes : known[0];
                return server.delayed(releases ? op.ok() : op.fail("held"), POLL);
              };
          return server.trial(node -> client);
        },
        run -> run.assertAnomaly("mutual-exclusion"));
  }

  @Test
  void waiters_that_hang_on_broken_connections_are_no_evidence() {
    assertEachRun(
        false,
        server -> {
          AsyncClient hanging =
              op -> {
                int before = server.testbed.isUp("n1") ? server.crashes : -1;
                return server.waiting(
                    op, () -> before == server.crashes || op.f().equals("release"));
              };
          return server.trial(node -> hanging);
        },
        run -> {
          if (run.outcome() != Outcome.INVALID) {
            assertNoWaiter(run);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void frequent_crashes_do_not_stop_the_handovers(boolean blocks) {
    var server = new Server(1, true);
    Trial trial = server.trial(blocks ? server.blocking() : server.connector(Symptom.REFUSED));

    Run run = trial.faults(server.kills(ofSeconds(1), 12)).run();

    run.assertValid();
    assertThat(run.history().oks("acquire").map(grant -> grant.time() / ofSeconds(5).toNanos()))
        .as("the periods of 5 s with a grant")
        .contains(0L, 1L, 2L);
  }

  @Test
  void rejections_by_a_server_that_is_down_are_no_evidence() {
    assertEachRun(
        false,
        server -> server.trial(server.connector(Symptom.REJECTED)),
        run -> assertUndecided(run, KEPT_OUT));
  }

  @Test
  void rejections_by_a_server_that_is_loading_are_no_evidence() {
    assertEachRun(
        false,
        server ->
            server.trial(
                server.afterRestart((op, client) ->
                    server.testbed.now() < ofSeconds(11).toNanos()
                        ? server.delayed(op.fail("loading"), POLL)
                        : client.begin(op))),
        run -> assertUndecided(run, KEPT_OUT));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void rejections_during_a_grace_period_are_no_evidence(int millis) {
    assertEachRun(
        false,
        server -> server.trial(server.withGracePeriod(ofMillis(millis), Op::ok)),
        run -> assertUndecided(run, KEPT_OUT));
  }

  @Test
  void an_indeterminate_release_does_not_excuse_a_grace_period() {
    UnaryOperator<Op> release = op -> op.info(FailureCause.ERROR, "starting");
    assertEachRun(
        false,
        server -> server.trial(server.withGracePeriod(POLL, release)),
        run -> assertUndecided(run, KEPT_OUT));
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 1500, 3000})
  void rejections_that_overtake_a_grant_are_no_evidence(int millis) {
    assertEachRun(
        false,
        server ->
            server.trial(
                server.afterRestart((op, client) ->
                    client
                        .begin(op)
                        .thenCompose(result ->
                            server.delayed(
                                result, ofMillis(result.type() == Op.Type.OK ? millis : 0))))),
        run -> {
          if (millis < 2000) {
            run.assertAnomaly("mutual-exclusion");
          } else {
            assertUndecided(run, KEPT_OUT);
          }
        });
  }

  @Test
  void timeouts_do_not_keep_an_orphaned_lock_from_being_released() {
    assertEachRun(
        true,
        server ->
            server
                .trial(
                    server.losingReleases(
                        op -> op.process() < CLIENTS && !server.testbed.isUp("n1")))
                .waive(FINDING),
        Run::assertValid);
  }

  @Test
  void clients_that_wait_for_an_orphaned_lock_show_no_violation() {
    var server = new Server(1, true);

    Run run = server.trial(server.losingReleases(op -> server.crashes > 0)).run();

    assertThat(run.verdict().anomalies()).isEmpty();
    assertThat(run.verdict().evidence().gaps())
        .anyMatch(text -> text.contains("may only have waited for the lock"));
  }

  @Test
  void a_single_client_gives_no_evidence() {
    Function<Server, Trial> trial = server -> server.trial(server.blocking()).concurrency(1);
    assertEachRun(true, trial, LockOutageTest::assertNoWaiter);
  }

  @Test
  void the_rejections_of_a_starting_server_do_not_stall_a_blocking_lock() {
    var server = new Server(1, true);
    Client.Connector blocking = server.blocking();
    Client.Connector starting =
        node -> {
          var client = (AsyncClient) blocking.connect(node);
          return (AsyncClient)
              op ->
                  server.testbed.now() < ofMillis(200).toNanos()
                      ? CompletableFuture.completedStage(op.fail("no leader"))
                      : client.begin(op);
        };

    assertGrantsResume(server.trial(starting).time(ofSeconds(20)).run());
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

    assertGrantsResume(server.trial(node -> blocking).time(ofSeconds(20)).run());
  }

  private void assertEachRun(
      boolean isDurable, Function<Server, Trial> trial, Consumer<Run> check) {
    for (long seed = 0; seed < SEEDS; seed++) {
      Run run = trial.apply(new Server(seed, isDurable)).run();
      assertThatCode(() -> check.accept(run)).as("seed %d", seed).doesNotThrowAnyException();
    }
  }

  private static void assertUndecided(Run run, String reason) {
    assertThat(run.verdict().anomalies()).isEmpty();
    assertThat(run.verdict().evidence().causes())
        .singleElement()
        .satisfies(gap -> assertThat(gap.code()).isEqualTo(FINDING))
        .satisfies(gap -> assertThat(gap.text()).contains(reason));
  }

  private static void assertNoWaiter(Run run) {
    assertThat(run.verdict().evidence().causes())
        .filteredOn(gap -> gap.code().equals(FINDING))
        .anyMatch(gap -> gap.text().contains("neither rejected nor blocked"));
  }

  private static void assertGrantsResume(Run run) {
    long period = ofSeconds(2).toNanos();
    assertThat(run.history().oks("acquire").map(grant -> grant.time() / period))
        .as("the periods of 2 s with a grant, before the outage and after its hold")
        .contains(0L, 6L, 7L, 8L);
  }
}
