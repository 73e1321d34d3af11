package dev.ordeal.workloads;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.results.RunStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the {@link Clients} adapters by running trials on in-memory JDK objects. An object that all
 * clients share must pass, and a separate object for each client must fail.
 */
@Tag("ci")
class ClientsTest {
  @TempDir private Path store;

  private void judge(Workload workload, Validity expected) {
    var run =
        Trial.named(workload.name())
            .faults(NoFaults.PLAN)
            .on(RunningBackend.inThisJvm())
            .workload(workload)
            .time(ofMillis(300))
            // A buggy service is polled until the recovery time is over, and has failed by then
            // anyway.
            .recovery(ofMillis(expected == Validity.VALID ? 20_000 : 1_000))
            .store(RunStore.at(store).withoutReports())
            .quiet()
            .run();
    assertThat(run.verdict().validity()).as(run.text()).isEqualTo(expected);
  }

  @Test
  void a_witness_names_the_node_that_served_a_redirected_request() throws IOException {
    Client.Connector forgetful =
        node -> Clients.store(key -> null, (key, value) -> {}).servedBy(() -> "n3");
    var run =
        Trial.named("redirected")
            .faults(NoFaults.PLAN)
            .on(RunningBackend.inThisJvm(2))
            .workload(Stores.of(forgetful).linearizable())
            .time(ofMillis(300))
            .recovery(ofMillis(1_000))
            .store(RunStore.at(store))
            .quiet()
            .run();
    assertThat(run.text())
        .containsPattern("ok +read +\\[\\d+ nil] \\(served by n3\\)")
        .containsPattern("clients: +p\\d+ at n[12] \\(served by n3\\)");
    for (HistoryFormat format : List.of(HistoryFormat.JSON_LINES, HistoryFormat.NOTATION)) {
      var file = new ByteArrayOutputStream();
      format.write(run.history(), file);
      var in = new ByteArrayInputStream(file.toByteArray());
      assertThat(HistoryFormat.readAny(in, ImportOptions.standard()).history().stream())
          .filteredOn(op -> op.type() == Op.Type.OK)
          .extracting(Op::server)
          .containsOnly(Optional.of("n3"));
    }
  }

  @Test
  void a_supplier_of_the_serving_node_that_throws_is_a_defect_and_no_outcome() {
    Supplier<String> refused =
        () -> {
          throw new UncheckedIOException(new ConnectException("Connection refused"));
        };
    var data = new ConcurrentHashMap<Long, Long>();
    var trial =
        Trial.named("redirected")
            .faults(NoFaults.PLAN)
            .on(RunningBackend.inThisJvm(1))
            .workload(
                Stores.of(node -> Clients.store(data::get, data::put).servedBy(refused))
                    .linearizable())
            .time(ofMillis(300))
            .store(RunStore.at(store).withoutReports())
            .quiet();

    assertThatThrownBy(trial::run).hasStackTraceContaining("the supplier of servedBy threw");
  }

  static Stream<Workload> correct() {
    var lock = new ReentrantLock();
    var last = new AtomicLong();
    var jobs = new ConcurrentLinkedQueue<Long>();
    var set = ConcurrentHashMap.<Long>newKeySet();
    var map = new ConcurrentHashMap<Long, Long>();
    return Stream.of(
        Locks.exclusive(node -> Clients.lock(lock)),
        Ids.unique(node -> Clients.ids(last::incrementAndGet)),
        Jobs.once(node -> Clients.jobs(jobs)),
        Sets.linearizable(node -> Clients.set(set)),
        Stores.of(node -> Clients.store(map)).linearizable());
  }

  /**
   * Correct services adapted from two or three methods, as for an API that implements no JDK
   * interface.
   */
  static Stream<Workload> correctByMethods() {
    var key = new AtomicReference<>("key");
    var free = new Semaphore(1);
    var jobs = new ConcurrentLinkedQueue<Long>();
    var set = ConcurrentHashMap.<Long>newKeySet();
    var log = new CopyOnWriteArrayList<Long>();
    return Stream.of(
        Locks.exclusive(node -> Clients.lock(() -> key.getAndSet(null), key::set)),
        Locks.exclusive(node -> Clients.lock(free::tryAcquire, held -> free.release())),
        Jobs.once(node -> Clients.jobs(jobs::add, jobs::poll, job -> {})),
        Sets.linearizable(node -> Clients.set(set::add, () -> set)),
        Logs.linearizable(node -> Clients.log(log::add, () -> List.copyOf(log))));
  }

  @ParameterizedTest
  @MethodSource({"correct", "correctByMethods"})
  void correct(Workload workload) {
    judge(workload, Validity.VALID);
  }

  /** Buggy services in which each client has its own unshared object. */
  static Stream<Workload> buggy() {
    Client.Connector maps =
        node -> {
          var map = new ConcurrentHashMap<Long, Long>();
          return Clients.store(map::get, map::put);
        };
    return Stream.of(
        Locks.exclusive(node -> Clients.lock(new ReentrantLock())),
        Locks.exclusive(node -> Clients.lock(() -> "key", key -> {})),
        Ids.unique(node -> Clients.ids(new AtomicLong()::incrementAndGet)),
        Stores.of(maps).linearizable());
  }

  @ParameterizedTest
  @MethodSource
  void buggy(Workload workload) {
    judge(workload, Validity.INVALID);
  }
}
