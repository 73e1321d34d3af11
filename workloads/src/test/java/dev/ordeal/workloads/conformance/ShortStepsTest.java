package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.internal.capabilities.LeftoverConnections;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a check distinguishes a stall, a loss and a backlog. */
@Tag("ci")
class ShortStepsTest extends ShortSteps {
  @ParameterizedTest
  @ValueSource(ints = {1, 75})
  void a_healthy_system_passes_each_check_after_two_rounds(int steps) {
    History history = trial(orders(this::mail), steps, 0).run().assertValid().history();
    assertThat(PassedCheck.in(history))
        .hasSize(steps + 1)
        .allMatch(one -> history.time(one.ended()) - history.time(one.began()) < 2 * 60e6);
  }

  @Test
  void a_check_polls_only_after_the_actions_of_each_round() {
    AsyncClient slow =
        op -> {
          var completion = new CompletableFuture<Op>();
          rows.add((Long) op.value());
          testbed.after(ofMillis(150).toNanos(), () -> completion.complete(op.ok()));
          return completion;
        };
    var orders =
        Actions.of("order", node -> slow).eventually(Effect.exactlyOnce("rows", () -> rows));
    History history = trial(orders, 5, 0).run().assertValid().history();
    var checks = PassedCheck.in(history);
    var polls = history.oks("observe:rows").map(Op::index).toList();
    assertThat(polls)
        .as("two rounds of five checks, each with a result and its confirmation")
        .filteredOn(at -> at > checks.get(0).ended() && at < checks.get(5).ended())
        .hasSize(2 * 5 * 2);
  }

  static Stream<Arguments> deaths() {
    return Stream.of(
            "at once", "after a probe", "at the last action", "on a node", "on a partition")
        .flatMap(how -> Stream.of(0, 10).map(recovery -> Arguments.of(how, recovery)));
  }

  @ParameterizedTest
  @MethodSource("deaths")
  void a_worker_that_dies_with_nothing_pending_has_stalled(String how, int recovery) {
    var later = new AtomicInteger();
    var orders =
        orders((node, id) ->
            mailIf(
                kills == 0
                    || switch (how) {
                      case "at once" -> false;
                      case "after a probe" -> later.incrementAndGet() < 2;
                      case "at the last action" -> later.incrementAndGet() < 7;
                      case "on a node" -> node.equals("n1");
                      default -> id % 6 > 0;
                    },
                id));
    assertEnd(trial(orders, 3, recovery).run(), 1, "stalled-effect in mails");
    assertThat(seconds()).isLessThan(recovery == 0 ? 72 : 12);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "1, 1, 10", "7, 7, 10", "1, 7, 10", "1, 7, 0"})
  void a_worker_that_drops_only_the_probes_has_lost_them(int from, int to, int recovery) {
    var later = new AtomicInteger();
    var orders =
        orders((node, id) ->
            mailIf(kills == 0 || later.incrementAndGet() < from || later.get() > to, id));
    assertEnd(trial(orders, 3, recovery).run(), 1, "lost-effect in mails");
  }

  @ParameterizedTest
  @CsvSource({"10, 8, 16, true", "10, 8, 999, false", "0, 60, 120, true", "0, 60, 999, false"})
  void a_late_probe_gets_as_much_time_as_the_load(
      int recovery, int accepts, int works, boolean isCorrect) {
    var orders =
        orders(
            () -> kills == 0 || seconds() > accepts,
            (node, id) ->
                testbed.cluster.at(
                    kills == 0 ? 0 : ofSeconds(works).toNanos(), () -> mails.add(id)));
    Run run = trial(orders, 2, recovery).run();
    if (isCorrect) {
      run.assertValid();
    } else {
      assertEnd(run, 1, "stalled-effect in mails");
    }
  }

  /** Takes all queued orders once it is woken, one in 100 ms. */
  private final class Subscriber {
    private final Queue<Long> queue = new ArrayDeque<>();
    private boolean isAwake;

    /** Runs before the poll that would find the queue empty, and is given that poll. */
    private Consumer<Runnable> beforeLastPoll = Runnable::run;

    void add(long id, boolean notifies) {
      queue.add(id);
      if (notifies && !isAwake) {
        take();
      }
    }

    private void take() {
      isAwake = !queue.isEmpty();
      if (isAwake) {
        testbed.after(
            ofMillis(100).toNanos(),
            () -> {
              mails.add(queue.remove());
              if (queue.isEmpty()) {
                beforeLastPoll.accept(this::take);
              } else {
                take();
              }
            });
      }
    }
  }

  /** The notification of the first order after the fault is the last. */
  @ParameterizedTest
  @CsvSource({"1, 0", "1, 10", "3, 0", "3, 10"})
  void a_subscriber_that_drains_its_backlog_but_is_never_woken_again_has_stalled(
      int step, int recovery) {
    var subscriber = new Subscriber();
    var later = new AtomicInteger();
    var orders =
        orders((node, id) -> subscriber.add(id, kills < step || later.incrementAndGet() == 1));

    assertEnd(trial(orders, 3, recovery).run(), step, "stalled-effect in mails");
  }

  /** Its last poll waits 2 s on a silent connection, and then takes the second round too. */
  @Test
  void a_silent_subscription_is_not_reset_before_its_consumer_was_idle() {
    var silent = new AtomicInteger();
    var subscriber = new Subscriber();
    atKill(1, () -> silent.set(2));
    subscriber.beforeLastPoll =
        poll -> {
          if (silent.get() < 2) {
            poll.run();
          } else {
            testbed.after(
                ofSeconds(2).toNanos(),
                () -> {
                  silent.set(1);
                  poll.run();
                });
          }
        };
    var connections =
        new LeftoverConnections() {
          @Override
          public State state() {
            return new State(silent.get(), List.of());
          }

          @Override
          public void hangUp(Collection<Pending> calls) {}

          @Override
          public void reset(Collection<Pending> calls) {}

          @Override
          public void resetIdle() {
            silent.set(0);
          }
        };
    var cluster =
        new ForwardingCluster(testbed.cluster) {
          @Override
          public <C> Optional<C> capability(Class<C> kind) {
            return kind == LeftoverConnections.class
                ? Optional.of(kind.cast(connections))
                : super.capability(kind);
          }
        };
    var later = new AtomicInteger();
    var orders =
        orders((node, id) -> subscriber.add(id, silent.get() == 0 || later.incrementAndGet() == 1));

    assertEnd(trial(orders, 1, 10).on(cluster).run(), 1, "stalled-effect in mails");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_backlog_does_not_hide_the_dead_subscriber_of_an_optional_effect(boolean isWoken) {
    var subscriber = new Subscriber();
    var later = new AtomicInteger();
    Client.Connector clients =
        node ->
            op -> {
              subscriber.add(
                  (Long) op.value(), isWoken || kills < 2 || later.incrementAndGet() == 1);
              return op.ok();
            };
    var orders =
        Actions.of("order", testbed.inVirtualTime(clients))
            .eventually(Effect.atMostOnce("news", () -> mails));

    Run run = trial(orders, 2, 20).run();

    if (isWoken) {
      run.assertValid();
    } else {
      assertThat(run.verdict().evidence().causes())
          .as(run.text())
          .extracting(Gap::code)
          .contains("node-not-recovered:news");
    }
  }

  @Test
  void an_optional_effect_must_resume_in_a_plan_without_checks() {
    var news = new ArrayList<Long>();
    var orders =
        orders((node, id) -> {
          mail(node, id);
          news.addAll(kills == 0 ? List.of(id) : List.of());
        });

    Run run =
        trial(orders.eventually(Effect.atMostOnce("news", () -> news)), 0, 10)
            .faults(new Outage(testbed, List.of("n2"), ofMillis(1900), ofMillis(50)))
            .time(ofSeconds(2))
            .run();

    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::code)
        .contains("node-not-recovered:news");
  }

  @Test
  void a_subscriber_that_is_never_woken_again_has_stalled_in_a_plan_without_checks() {
    var subscriber = new Subscriber();
    var orders = orders((node, id) -> subscriber.add(id, kills == 0));

    Run run =
        trial(orders, 0, 60)
            .faults(new Outage(testbed, List.of("n2"), ofMillis(500), ofMillis(500)))
            .time(ofSeconds(2))
            .run();

    run.assertAnomaly("stalled-effect");
  }

  /** The shop accepts orders again after 8 s, and its subscriber takes them from 14 s on. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_backlog_that_ends_after_the_deadline_is_followed_by_an_idle_round(boolean isWoken) {
    var subscriber = new Subscriber();
    testbed.cluster.at(ofSeconds(14).toNanos(), subscriber::take);
    var orders =
        orders(
            () -> kills == 0 || seconds() > 8,
            (node, id) -> {
              if (kills == 0) {
                mail(node, id);
              } else {
                subscriber.add(id, isWoken && seconds() > 14);
              }
            });

    Run run =
        trial(orders, 0, 10)
            .faults(new Outage(testbed, List.of("n2"), ofMillis(1900), ofMillis(50)))
            .time(ofSeconds(2))
            .run();

    if (isWoken) {
      run.assertValid();
    } else {
      run.assertAnomaly("stalled-effect");
    }
  }

  /** After the kill, each poll takes 1.5 s, so one is in flight when the phase ends. */
  @ParameterizedTest
  @ValueSource(ints = {11, 12})
  void a_backlog_that_ends_during_the_last_poll_is_followed_by_an_idle_round(int seconds) {
    var backlog = new ArrayList<Long>();
    testbed.cluster.at(ofSeconds(seconds).toNanos(), () -> mails.addAll(backlog));
    Workload usual = orders((node, id) -> (kills == 0 ? mails : backlog).add(id)).workload();

    Run run =
        trial(orders(this::mail), 0, 10)
            .workload(withSlowPolls(usual, ofMillis(1500)))
            .faults(new Outage(testbed, List.of("n2"), ofMillis(1900), ofMillis(50)))
            .time(ofSeconds(2))
            .run();

    run.assertAnomaly("stalled-effect");
  }

  private Workload withSlowPolls(Workload usual, Duration delay) {
    Client.Connector ofRun = ((RunConnector) usual.connector()).forRun();
    Client.Connector slow =
        node -> {
          var client = (AsyncClient) ofRun.connect(node);
          return (AsyncClient)
              op -> {
                var due = new CompletableFuture<Op>();
                testbed.after(
                    kills > 0 && Observers.isObservation(op.f()) ? delay.toNanos() : 0,
                    () -> due.complete(op));
                return due.thenCompose(client::begin);
              };
        };
    return new Workload(
        usual.name(),
        slow,
        usual.generator(),
        usual.finalGenerator(),
        usual.checkerName(),
        usual.checker(),
        usual.expected());
  }

  @Test
  void a_dead_subscriber_leaves_the_items_of_the_probes() {
    var stale = new ArrayList<Long>();
    var orders =
        orders((node, id) -> {
          mail(node, id);
          if (kills > 1 && node.equals("n2")) {
            stale.add(id);
          }
        });
    assertEnd(
        trial(orders.eventually("cache", () -> stale), 3, 10).run(),
        2,
        "invariant-not-restored in cache");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void a_stall_does_not_hide_vanished_rows(int recovery) {
    atKill(
        1,
        () -> {
          rows.clear();
          mails.clear();
          mails.add(7L);
        });
    assertEnd(
        trial(orders((node, id) -> mailIf(kills == 0, id)).otherWriters(), 3, recovery).run(),
        1,
        "lost-effect in rows",
        "lost-effect in mails",
        "stalled-effect in mails");
  }

  @Test
  void a_backlog_elsewhere_does_not_excuse_a_vanished_row() {
    var later = new AtomicInteger();
    atKill(1, () -> rows.remove(0));
    Run run =
        trial(
                orders((node, id) ->
                    testbed.after(
                        kills * ofSeconds(3L * later.addAndGet(kills)).toNanos(),
                        () -> mails.add(id))),
                2,
                10)
            .run();
    assertThat(run.verdict().anomalies())
        .extracting(one -> Symptom.of(one).text())
        .containsOnly("lost-effect in rows");
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::cause)
        .contains(Gap.Cause.STILL_RECOVERING);
  }

  @Test
  void a_view_that_is_rebuilt_has_lost_nothing() {
    atKill(
        1,
        () -> {
          for (int second = 3; !mails.isEmpty(); second += 3) {
            long id = mails.remove(0);
            testbed.after(ofSeconds(second).toNanos(), () -> mails.add(id));
          }
        });
    trial(orders(this::mail), 2, 0).run().assertValid();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "40, 0", "1, 20", "40, 20"})
  void a_backlog_of_constant_size_whose_items_change_is_not_stuck(int page, int recovery) {
    var orders =
        orders(this::mail)
            .eventually(
                "unsent",
                () ->
                    LongStream.range(kills == 0 ? 200 : (long) seconds(), 200)
                        .limit(page)
                        .boxed()
                        .toList());
    Run run = trial(orders, 1, recovery).run();
    if (recovery == 0) {
      run.assertValid();
    } else {
      assertThat(run.verdict().anomalies()).isEmpty();
      assertThat(run.verdict().evidence().causes())
          .extracting(Gap::cause)
          .contains(Gap.Cause.STILL_RECOVERING);
    }
  }

  @Test
  void changing_items_do_not_hide_one_that_is_stuck() {
    var orders =
        orders(this::mail)
            .eventually("unsent", () -> kills == 0 ? List.of() : List.of("poison", testbed.now()));
    assertEnd(trial(orders, 2, 0).run(), 1, "invariant-not-restored in unsent");
  }

  @Test
  void the_first_witness_is_of_the_latest_step() {
    atKill(3, rows::clear);
    Run run = trial(orders(this::mail), 4, 10).run();
    assertThat(run.verdict().anomalies().get(0).witness().get(0).index())
        .isGreaterThan(PassedCheck.in(run.history()).get(2).ended());
  }

  @Test
  void a_check_waits_for_the_invariant_that_a_late_probe_has_disturbed() {
    var stale = new ArrayList<Long>();
    var orders =
        orders(
            () -> kills == 0 || seconds() > 9,
            (node, id) -> {
              mail(node, id);
              stale.add(id);
              testbed.after(ofSeconds(4L * kills).toNanos(), () -> stale.remove(id));
            });
    trial(orders.eventually("cache", () -> stale), 2, 10).run().assertValid();
  }

  @ParameterizedTest
  @CsvSource({
    "10, 8, 1, true",
    "10, 999, 1, false",
    "0, 60, 1, true",
    "0, 999, 1, false",
    "10, 0, 2, true",
    "10, 999, 2, false"
  })
  void a_check_waits_for_the_consumer_of_an_optional_effect(
      int recovery, int resumes, int oneIn, boolean isCorrect) {
    var news = new ArrayList<Long>();
    var orders =
        orders((node, id) -> {
          mail(node, id);
          if (id % oneIn == 0 && (kills != 3 || seconds() > resumes)) {
            news.add(id);
          }
        });

    Run run = trial(orders.eventually(Effect.atMostOnce("news", () -> news)), 5, recovery).run();

    if (isCorrect) {
      run.assertValid();
    } else {
      assertThat(run.verdict().anomalies()).isEmpty();
      assertThat(run.verdict().evidence().causes())
          .extracting(Gap::code)
          .contains("node-not-recovered:news");
    }
    assertThat(kills).isEqualTo(isCorrect ? 5 : 3);
  }

  @Test
  void a_worker_that_drops_the_first_tracer_too_has_lost_effects() {
    var orders = orders((node, id) -> mailIf(kills < 2 || seconds() > 12, id));

    assertEnd(trial(orders, 4, 0).run(), 2, "lost-effect in mails");
  }

  @Test
  void an_observer_that_lacks_the_first_actions_without_faults_proves_no_loss() {
    Run run = trial(orders((node, id) -> mailIf(seconds() > 12, id)), 4, 0).run();

    assertThat(run.verdict().anomalies()).isEmpty();
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::code)
        .contains("observer-failed:mails");
  }
}
