package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Locks;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests in which cases it is a liveness violation that some clients are not served in the final
 * phase.
 */
@Tag("ci")
class UnservedClientsTest {
  private final Testbed testbed = new Testbed(new SplittableRandom(1), 2, Set.of());
  private final Map<Object, List<Object>> lists = new HashMap<>();
  private int holder = -1;
  private long nextGrant;

  @TempDir private Path store;

  @ParameterizedTest
  @EnumSource(names = {"REJECTED", "ERROR"})
  void a_standby_of_a_lock_may_reject_every_request(FailureCause cause) {
    assertExempt(run(Locks.exclusive(withStandby(lock(0), cause)), 6), "standby");
  }

  @ParameterizedTest
  @EnumSource(names = {"REJECTED", "ERROR"})
  void a_standby_of_a_database_may_reject_every_transaction(FailureCause cause) {
    var appends = Appends.of(withStandby(this::transaction, cause)).pace(100);
    assertExempt(run(appends.strictlySerializable(), 6), "standby");
  }

  @Test
  void a_slow_lock_need_not_serve_every_client() {
    Client slow = lock(ofMillis(700).toNanos());
    assertExempt(
        run(Locks.exclusive(testbed.inVirtualTime(node -> slow)), 10), "still acquiring it");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void a_lock_that_is_stuck_after_one_grant_in_the_final_phase_makes_no_progress(int clients) {
    Client stuck = stuckAfterTheHeal();
    run(Locks.exclusive(testbed.inVirtualTime(node -> stuck)), clients)
        .assertAnomaly("no-progress");
  }

  @Test
  void a_standby_does_not_excuse_a_stuck_lock() {
    run(Locks.exclusive(withStandby(stuckAfterTheHeal(), FailureCause.REJECTED)), 6)
        .assertAnomaly("no-progress");
  }

  /** One call gets the lock without a response, after the clients ahead of it in the queue. */
  @Test
  void a_client_that_waits_behind_an_orphan_shows_no_violation() {
    var queue = new ArrayDeque<Runnable>();
    int[] acquires = {0};
    AsyncClient fifo =
        op -> {
          var response = new CompletableFuture<Op>();
          Runnable respond = () -> testbed.after(1_000_000, () -> response.complete(op.ok()));
          if (op.f().equals("acquire")) {
            boolean isLost = op.process() == 1 && !queue.isEmpty() && ++acquires[0] == 3;
            queue.add(() -> {
              holder = isLost ? Integer.MAX_VALUE : op.process();
              if (!isLost) {
                respond.run();
              }
            });
          } else {
            holder = holder == op.process() ? -1 : holder;
            respond.run();
          }
          if (holder < 0 && !queue.isEmpty()) {
            queue.remove().run();
          }
          return response;
        };
    Run run = run(Locks.exclusive(node -> fifo), 3);
    assertThat(run.outcome()).as(run.text()).isEqualTo(Outcome.INCONCLUSIVE);
  }

  private Client stuckAfterTheHeal() {
    Client lock = lock(0);
    return op -> {
      Op done = lock.invoke(op);
      boolean isGrant = op.f().equals("acquire") && done.type() == Op.Type.OK;
      if (isGrant && testbed.now() > ofSeconds(20).toNanos()) {
        nextGrant = Long.MAX_VALUE;
      }
      return done;
    };
  }

  /** Returns a lock that is granted at most once every {@code turn} nanoseconds. */
  private Client lock(long turn) {
    return op -> {
      if (op.f().equals("release")) {
        holder = holder == op.process() ? -1 : holder;
        return op.ok();
      }
      if (holder >= 0 || testbed.now() < nextGrant) {
        return op.fail("held");
      }
      holder = op.process();
      nextGrant = testbed.now() + turn;
      return op.ok();
    };
  }

  private Op transaction(Op op) {
    var results = new ArrayList<Object>();
    for (Object each : (List<?>) op.value()) {
      List<?> step = (List<?>) each;
      var list = lists.computeIfAbsent(step.get(1), key -> new ArrayList<>());
      if (step.get(0).equals("append")) {
        list.add(step.get(2));
        results.add(step);
      } else {
        results.add(List.of("r", step.get(1), List.copyOf(list)));
      }
    }
    return op.ok(results);
  }

  private Client.Connector withStandby(Client primary, FailureCause cause) {
    Client standby = op -> op.fail(cause, "not the primary");
    return testbed.inVirtualTime(node -> node.name().equals("n2") ? standby : primary);
  }

  private static void assertExempt(Run run, String text) {
    assertThat(run.assertValid().verdict().evidence().obligations())
        .anyMatch(
            one -> one.status() == Obligation.Status.NOT_APPLICABLE && one.detail().contains(text));
  }

  private Run run(Workload workload, int clients) {
    return Trial.named(workload.name())
        .faults(NoFaults.PLAN)
        .on(testbed.cluster)
        .workload(workload)
        .concurrency(clients)
        .time(ofSeconds(20))
        .recovery(ofSeconds(3))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }
}
