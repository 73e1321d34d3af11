package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.LatencyDistribution;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryLock.Defect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the {@link Locks} workloads pass correct locks and report the right anomaly for each
 * buggy one.
 */
@Tag("ci")
class LocksTest {
  private static final int SEEDS = 6;
  private static final int CLIENTS = 5;
  private static final int LONG_LEASE = 20;
  private static final int SHORT_LEASE = 2;

  @TempDir private Path store;

  @Test
  void a_correct_lock_is_exclusive() {
    for (long seed = 0; seed < SEEDS; seed++) {
      var lock = MemoryLock.withoutLease(Defect.NONE);
      trial(Locks.exclusive(lock.connector()), seed).run().assertValid();
    }
  }

  @Test
  void a_correct_lock_with_expiring_leases_is_fenced() {
    for (int lease : new int[] {LONG_LEASE, SHORT_LEASE}) {
      for (long seed = 0; seed < SEEDS; seed++) {
        var lock = MemoryLock.withLease(Defect.NONE, lease);
        trial(Locks.fenced(lock.connector()), seed).run().assertValid();
      }
    }
  }

  @Test
  void correct_locks_are_also_valid_in_real_time() {
    var backend = new RealTime(idle());
    var shortly = Duration.ofMillis(400);
    var exclusive = Locks.exclusive(MemoryLock.withoutLease(Defect.NONE).connector());
    trial(exclusive, 1).on(backend).time(shortly).run().assertValid();
    var fenced = Locks.fenced(MemoryLock.withLease(Defect.NONE, SHORT_LEASE).connector());
    trial(fenced, 1).on(backend).time(shortly).run().assertValid();
  }

  @Test
  void a_lock_that_belongs_to_the_thread_that_took_it_is_exclusive() {
    var lock = new ReentrantLock();
    var workload = Locks.exclusive(node -> clientOf(lock));
    var shortly = Duration.ofMillis(400);
    trial(workload, 1).on(new RealTime(idle())).time(shortly).run().assertValid();
  }

  private static Client clientOf(ReentrantLock lock) {
    return Client.on("acquire", op -> lock.tryLock() ? op.ok() : op.fail("held"))
        .on(
            "release",
            op -> {
              if (!lock.isHeldByCurrentThread()) {
                return op.fail("not mine");
              }
              lock.unlock();
              return op.ok();
            });
  }

  @ParameterizedTest
  @CsvSource({
    "GRANTS_TO_TWO, mutual-exclusion",
    "FORGETS_RELEASES, no-progress",
    "ALWAYS_REJECTS, no-progress"
  })
  void a_bug_in_an_exclusive_lock_is_reported(Defect defect, String anomaly) {
    for (long seed = 0; seed < SEEDS; seed++) {
      var lock = MemoryLock.withoutLease(defect);
      trial(Locks.exclusive(lock.connector()), seed).run().assertAnomaly(anomaly);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REPEATS_TOKENS, token-not-growing",
    "TAKES_STALE_TOKENS, stale-token-write",
    // If the first write of a token is lost, a read pairs that token with the previous value.
    "LOSES_WRITES, stale-read thin-air-read",
    "ALWAYS_REJECTS, no-progress"
  })
  void a_bug_in_a_fenced_lock_is_reported(Defect defect, String anomalies) {
    for (long seed = 0; seed < SEEDS; seed++) {
      var lock = MemoryLock.withLease(defect, SHORT_LEASE);
      trial(Locks.fenced(lock.connector()), seed).run().assertAnomaly(Set.of(anomalies.split(" ")));
    }
  }

  @Test
  void a_release_that_frees_the_lock_of_another_client_is_reported() {
    var exclusive = MemoryLock.withoutLease(Defect.RELEASES_FOR_ANY_CLIENT).connector();
    var fenced = MemoryLock.withoutLease(Defect.RELEASES_FOR_ANY_CLIENT).connector();
    var time = Duration.ofSeconds(3);
    trial(Locks.exclusive(exclusive), 1).time(time).run().assertAnomaly("mutual-exclusion");
    trial(Locks.fenced(fenced), 1).time(time).run().assertAnomaly("release-by-non-owner");
  }

  @ParameterizedTest
  @CsvSource({"0", "1", "2", "5", "10", "20"})
  void an_idempotent_release_is_valid_with_any_lease(int lease) {
    var lock = MemoryLock.withLease(Defect.IDEMPOTENT_RELEASE, lease);
    trial(Locks.fenced(lock.connector()), lease).time(Duration.ofSeconds(5)).run().assertValid();
  }

  @Test
  void an_unresponsive_lock_is_never_valid() {
    var mute = MemoryLock.withoutLease(Defect.NEVER_RESPONDS);
    for (Workload workload :
        new Workload[] {Locks.exclusive(mute.connector()), Locks.fenced(mute.connector())}) {
      var run =
          trial(workload, 1).time(Duration.ofMillis(50)).recovery(Duration.ofMillis(50)).run();
      assertThatThrownBy(run::assertValid)
          .isInstanceOf(InconclusiveError.class)
          .hasMessageContaining("No acquire operation succeeded in the whole run");
    }
  }

  @Test
  void a_bug_outside_the_guarantee_is_no_anomaly() {
    var lock = MemoryLock.withoutLease(Defect.LOSES_WRITES);
    trial(Locks.exclusive(lock.connector()), 1).run().assertValid();
  }

  @Test
  void a_fenced_lock_must_give_tokens() {
    var lock = MemoryLock.withLease(Defect.GIVES_NO_TOKENS, LONG_LEASE);
    var run = trial(Locks.fenced(lock.connector()), 1).run();
    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContaining("cannot interpret the result of acquire: expected {token number}");
    var exclusive = MemoryLock.withoutLease(Defect.GIVES_NO_TOKENS);
    trial(Locks.exclusive(exclusive.connector()), 1).run().assertValid();
  }

  @Test
  void the_vocabulary_is_the_documented_one() {
    var fenced = run(Locks.fenced(MemoryLock.withLease(Defect.NONE, SHORT_LEASE).connector()));
    assertThat(fs(fenced)).containsExactlyInAnyOrder("acquire", "release", "write", "read");
    fenced
        .clientOps()
        .forEach(op -> {
          boolean ok = op.type() == Op.Type.OK;
          switch (op.f()) {
            case "acquire" -> assertThat(keys(op)).isEqualTo(ok ? Set.of("token") : Set.of());
            case "release" -> assertThat(keys(op)).isEqualTo(Set.of("token"));
            case "write" -> assertThat(keys(op)).isEqualTo(Set.of("token", "value"));
            default -> assertThat(keys(op)).isEqualTo(ok ? Set.of("token", "value") : Set.of());
          }
        });
    var exclusive = run(Locks.exclusive(MemoryLock.withoutLease(Defect.NONE).connector()));
    assertThat(fs(exclusive)).containsExactlyInAnyOrder("acquire", "release");
  }

  @Test
  void writes_of_different_grants_differ() {
    var history = run(Locks.fenced(MemoryLock.withLease(Defect.NONE, LONG_LEASE).connector()));
    var inputs =
        history
            .clientOps()
            .filter(op -> op.type() == Op.Type.INVOKE && op.f().equals("write"))
            .map(op -> ((Map<?, ?>) op.value()).get("value"))
            .toList();
    assertThat(inputs).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void a_client_reads_while_it_waits_for_a_fenced_lock() {
    var history = run(Locks.fenced(MemoryLock.withLease(Defect.NONE, LONG_LEASE).connector()));
    var first = history.oks("acquire").findFirst().orElseThrow();
    var next = history.oks("acquire").skip(1).findFirst().orElseThrow();
    assertThat(history.oks("read"))
        .anyMatch(read ->
            read.index() > first.index()
                && read.index() < next.index()
                && read.process() != first.process());
  }

  @Test
  void a_client_writes_once_more_after_releasing_a_fenced_lock() {
    var history = run(Locks.fenced(MemoryLock.withLease(Defect.NONE, LONG_LEASE).connector()));
    assertThat(history.oks("release"))
        .anyMatch(release ->
            history
                .clientOps()
                .anyMatch(op ->
                    op.f().equals("write")
                        && op.index() > release.index()
                        && op.process() == release.process()
                        && token(op).equals(token(release))));
  }

  private static Object token(Op op) {
    return ((Map<?, ?>) op.value()).get("token");
  }

  @Test
  void a_workload_names_the_checker_for_a_recheck() {
    var connector = MemoryLock.withoutLease(Defect.NONE).connector();
    assertThat(Locks.exclusive(connector).checkerName()).isEqualTo("lock-exclusive");
    assertThat(Locks.fenced(connector).checkerName()).isEqualTo("lock-fenced");
    assertThat(Checkers.names()).contains("lock-exclusive", "lock-fenced");
  }

  @Test
  void in_the_end_every_client_gets_the_lock() {
    var exclusive = run(Locks.exclusive(MemoryLock.withoutLease(Defect.NONE).connector()));
    assertThat(served(exclusive)).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
    var fenced = run(Locks.fenced(MemoryLock.withLease(Defect.NONE, LONG_LEASE).connector()));
    assertThat(served(fenced)).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
  }

  @Test
  void a_lock_without_a_lease_is_released_at_the_time_limit() {
    int holders = 0;
    for (long seed = 0; seed < 2 * SEEDS; seed++) {
      var lock = MemoryLock.withoutLease(Defect.NONE);
      var slow = Duration.ofMillis(5);
      var backend =
          SimulatedBackend.of(1, name -> new LockNode(lock))
              .clientLatency(LatencyDistribution.uniform(slow, slow.multipliedBy(2)));
      var workload = Locks.exclusive(RpcClient.connector(Duration.ofSeconds(1)));
      var run = trial(workload, seed).on(backend).run().assertValid();
      holders += isHeldAtTheEnd(run.history()) ? 1 : 0;
    }
    assertThat(holders).as("in some of these trials, somebody held").isPositive();
  }

  @Test
  void a_lock_with_a_lease_is_held_for_longer_than_that_now_and_then() {
    var lease = Duration.ofSeconds(3);
    var workload = Locks.exclusive(MemoryLock.withoutLease(Defect.NONE).connector(), lease);
    var history = trial(workload, 1).time(Duration.ofSeconds(30)).run().history();
    var longest =
        history
            .oks("acquire")
            .mapToLong(got -> released(history, got) - got.time())
            .max()
            .orElseThrow();
    assertThat(Duration.ofNanos(longest)).isGreaterThan(lease);
  }

  private static long released(History history, Op got) {
    return history
        .oks("release")
        .filter(op -> op.index() > got.index() && op.process() == got.process())
        .mapToLong(Op::time)
        .findFirst()
        .orElse(got.time());
  }

  private History run(Workload workload) {
    return trial(workload, 1).run().assertValid().history();
  }

  private Trial trial(Workload workload, long seed) {
    return Trial.named("lock")
        .faults(NoFaults.PLAN)
        .on(idle())
        .workload(workload)
        .concurrency(CLIENTS)
        .time(Duration.ofSeconds(1))
        .recovery(Duration.ofSeconds(2))
        .seed(seed)
        .store(RunStore.at(store))
        .quiet();
  }

  /** Returns a backend with one unused node, for trials whose clients call the lock directly. */
  private static SimulatedBackend idle() {
    return SimulatedBackend.of(1, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE)));
  }

  private static Set<String> fs(History history) {
    var fs = new HashSet<String>();
    history.clientOps().forEach(op -> fs.add(op.f()));
    return fs;
  }

  private static Set<Object> keys(Op op) {
    return op.value() instanceof Map<?, ?> value ? new HashSet<>(value.keySet()) : Set.of();
  }

  /** Returns the processes that acquired the lock after the final heal. */
  private static Set<Integer> served(History history) {
    int heal = history.last(Op.Type.INFO, "heal").orElseThrow().index();
    var served = new HashSet<Integer>();
    history.oks("acquire").filter(op -> op.index() > heal).forEach(op -> served.add(op.process()));
    return served;
  }

  private static boolean isHeldAtTheEnd(History history) {
    int heal = history.last(Op.Type.INFO, "heal").orElseThrow().index();
    long acquired = history.oks("acquire").filter(op -> op.index() < heal).count();
    long released = history.oks("release").filter(op -> op.index() < heal).count();
    return acquired > released;
  }
}
