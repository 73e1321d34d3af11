package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.Caches;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Elections;
import dev.ordeal.workloads.Ids;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.RateLimits;
import dev.ordeal.workloads.Stores;
import dev.ordeal.workloads.conformance.InMemoryHttp.Reply;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests individual scenarios of the lock, rate limit and election workloads and of the client
 * helpers, in virtual time.
 */
@Tag("ci")
class CoordinationTest {
  private final Testbed testbed = new Testbed(new SplittableRandom(1), 2, Set.of());
  private final AtomicInteger calls = new AtomicInteger();

  @TempDir private Path store;

  @Test
  void a_holder_repeats_a_rejected_release_with_the_same_key() {
    var free = new Semaphore(1);
    Client.Connector connector =
        node ->
            Testbed.OUTCOMES.around(
                Clients.lock(free::tryAcquire, key -> releaseAfterOneRejection(free)));
    run(Locks.exclusive(testbed.inVirtualTime(connector))).assertValid();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, Integer.MAX_VALUE})
  void a_release_has_not_failed_if_closing_its_session_frees_the_lock(int rejections) {
    var owner = new AtomicReference<Object>();
    Client.Connector connector =
        node -> {
          var session = new Object();
          return Clients.lock(
                  () -> owner.compareAndSet(null, session),
                  key -> {
                    if (calls.getAndIncrement() < rejections) {
                      throw new Rejected("busy");
                    }
                    owner.set(null);
                  })
              .closing(() -> owner.compareAndSet(session, null));
        };
    var run = run(Locks.exclusive(testbed.inVirtualTime(Testbed.OUTCOMES.connector(connector))));
    assertThat(run.verdict().parts().get("linearizable").validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_lock_that_a_lost_response_orphans_is_inconclusive_unless_it_has_a_lease() {
    var run = run(Locks.exclusive(orphaningLock(testbed)));
    assertThat(run.verdict().validity()).as(run.text()).isEqualTo(Validity.UNKNOWN);
    assertThat(run.verdict().reason()).contains("may still hold it");

    var other = new Testbed(new SplittableRandom(1), 2, Set.of());
    run(other, Locks.exclusive(orphaningLock(other), ofMillis(200))).assertAnomaly("no-progress");
  }

  @Test
  void timeouts_do_not_excuse_a_lock_that_rejected_everything_before_them() {
    Client closed = op -> calls.incrementAndGet() % 20 == 0 ? op.info("timeout") : op.fail("held");
    run(Locks.exclusive(testbed.inVirtualTime(node -> closed))).assertAnomaly("no-progress");
  }

  private static Client.Connector orphaningLock(Testbed testbed) {
    var free = new Semaphore(1);
    var grants = new AtomicInteger();
    return testbed.inVirtualTime(node ->
        Clients.lock(
            () -> {
              boolean isGranted = free.tryAcquire();
              if (isGranted && grants.incrementAndGet() == 2) {
                throw new TimeoutException("the response was lost");
              }
              return isGranted;
            },
            key -> free.release()));
  }

  private void releaseAfterOneRejection(Semaphore free) {
    if (calls.getAndIncrement() == 0) {
      throw new Rejected("busy");
    }
    free.release();
  }

  @ParameterizedTest
  @EnumSource(FailureCause.class)
  void only_rejections_show_that_a_rate_limit_was_reached(FailureCause cause) {
    Client oneInFive = op -> calls.getAndIncrement() % 5 == 0 ? op.ok() : op.fail(cause, "no");
    var run = run(RateLimits.atMost(testbed.inVirtualTime(node -> oneInFive), 10, ofMillis(200)));
    assertThat(run.verdict().validity())
        .as(run.text())
        .isEqualTo(cause == FailureCause.REJECTED ? Validity.VALID : Validity.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void a_rate_limiter_that_stays_closed_is_inconclusive(int admitted) {
    Client closing = op -> calls.getAndIncrement() < admitted ? op.ok() : op.fail("limited");
    var run = run(RateLimits.atMost(testbed.inVirtualTime(node -> closing), 10, ofMillis(200)));
    assertThat(run.verdict().validity()).as(run.text()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void a_leader_is_not_combined_with_the_term_of_its_successor() throws Exception {
    var leader = new AtomicReference<>("n1");
    var client =
        Clients.leader(
            testbed.cluster.nodes().get(0),
            () -> leader.getAndSet("n2"),
            () -> leader.get().equals("n1") ? 1L : 2L);
    assertThat(client.invoke(Op.invoke("leader")).value())
        .isEqualTo(Map.of("node", "n1", "leader", "n2", "term", 2L));
  }

  @Test
  void an_election_ends_early_when_the_nodes_agree() {
    var connector = testbed.inVirtualTime(node -> Clients.leader(node, () -> "n1"));
    var history = run(Elections.exclusive(connector, ofSeconds(4))).assertValid().history();
    assertThat(history.time(history.size() - 1)).isLessThan(ofSeconds(4).toNanos());
  }

  @Test
  void a_leader_that_is_unreachable_until_long_after_the_deadline_is_too_late() {
    Client.Connector connector =
        node ->
            op ->
                testbed.now() < ofSeconds(5).toNanos() && testbed.now() > ofSeconds(1).toNanos()
                    ? op.fail(FailureCause.NOT_SENT, "refused")
                    : Clients.leader(node, () -> "n1").invoke(op);
    run(Elections.exclusive(testbed.inVirtualTime(connector), ofSeconds(1)))
        .assertAnomaly("no-leader");
  }

  @Test
  void a_leader_that_begins_to_fail_does_not_end_the_election_early() {
    Client.Connector connector =
        node ->
            op -> {
              boolean hasFailed = testbed.now() > Testbed.TIME.plusMillis(300).toNanos();
              return hasFailed && node.name().equals("n1")
                  ? op.fail(FailureCause.ERROR, "failed")
                  : Clients.leader(node, () -> "n1").invoke(op);
            };
    var run = run(Elections.exclusive(testbed.inVirtualTime(connector), ofSeconds(1)));
    assertThat(run.verdict().validity()).as(run.text()).isNotEqualTo(Validity.VALID);
    assertThat(run.text()).contains("clients saw no agreement");
  }

  @Test
  void consecutive_ids_above_2_to_the_64_are_unique() {
    var first = BigInteger.TWO.pow(64);
    var connector =
        testbed.inVirtualTime(
            node -> Clients.ids(() -> first.add(BigInteger.valueOf(calls.incrementAndGet()))));
    run(Ids.unique(connector)).assertValid();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reads_of_a_wrong_path_are_inconclusive_with_a_hint(boolean isStore) {
    var http =
        InMemoryHttp.of(
            testbed, (node, request) -> new Reply(request.method().equals("PUT") ? 204 : 404, ""));
    var connector =
        testbed.inVirtualTime(
            http.connector(session ->
                Clients.store(
                    key -> (Long) session.get("/vk/" + key).send().value(),
                    (key, value) -> session.put("/kv/" + key).json(value).send())));
    var run =
        run(
            isStore
                ? Stores.of(connector).linearizable()
                : Caches.staleFor(connector, ofMillis(100)));
    assertThat(run.verdict().validity()).as(run.text()).isEqualTo(Validity.UNKNOWN);
    assertThat(run.text().replaceAll("\\s+", " ")).contains("check the path");
  }

  private Run run(Workload workload) {
    return run(testbed, workload);
  }

  private Run run(Testbed where, Workload workload) {
    return Trial.named(workload.name())
        .faults(NoFaults.PLAN)
        .on(where.cluster)
        .workload(workload)
        .time(Testbed.TIME)
        .recovery(ofSeconds(5))
        .seed(1)
        .store(RunStore.at(store))
        .quiet()
        .run();
  }
}
