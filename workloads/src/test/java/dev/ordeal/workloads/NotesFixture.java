package dev.ordeal.workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.MemoryLock.Defect;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs trials of a {@link NotesServer} in simulated time, with one fault that is the test's own
 * code.
 */
abstract class NotesFixture {
  static final Http HTTP = Http.within(ofSeconds(60));
  static final HttpJson LIST = HttpJson.at("http://${app.address}/notes").items("notes");

  NotesServer server;
  Runnable fault = () -> {};
  Duration beforeFault = ofSeconds(2);

  /** Receives the seconds of the run before each operation. */
  LongConsumer clock = seconds -> {};

  @TempDir private Path store;

  @BeforeEach
  void start() throws IOException {
    server = new NotesServer();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  static Map<String, ?> note(long n) {
    return Map.of("title", "note-" + n, "price", 1.5, "seat", "s" + n / 2, "done", false);
  }

  static Actions create(Http api) {
    return Actions.of("create", api, (http, n) -> http.post("/notes").json(note(n)))
        .generatesId("id")
        .rate(15)
        .observerTimeout(ofSeconds(60));
  }

  static Actions matched(HttpJson list) {
    return create(HTTP).matchedBy(list.fields("id", "title"));
  }

  static Actions delete() {
    return Actions.step("delete", HTTP, (http, id) -> http.delete("/notes/" + id)).deletes();
  }

  private final class OneFault implements FaultPlan, Nemesis {
    @Override
    public String text() {
      return "kill n1";
    }

    @Override
    public Nemesis nemesis() {
      return this;
    }

    @Override
    public Generator schedule() {
      return Generators.sequence(
          Generators.sleep(beforeFault),
          Generators.invoke("kill"),
          Generators.sleep(Duration.ofMillis(500)),
          Generators.invoke("restart"));
    }

    @Override
    public Map<String, String> kinds() {
      return Map.of("kill", "restart");
    }

    @Override
    public Set<String> fs() {
      return Set.of("kill", "restart");
    }

    @Override
    public Object invoke(Op op, Cluster cluster) {
      if (op.f().equals("restart")) {
        fault.run();
      }
      return Map.of("nodes", List.of("n1"), "bit", true);
    }

    @Override
    public void heal(Cluster cluster) {}
  }

  /** Connects the clients of any node to the server. */
  private final class ToServer implements RunConnector {
    private final RunConnector actions;

    ToServer(RunConnector actions) {
      this.actions = actions;
    }

    @Override
    public Client connect(Node node) throws Exception {
      Client client = actions.connect(server.node());
      return op -> {
        clock.accept(Duration.ofNanos(op.time()).toSeconds());
        return client.invoke(op);
      };
    }

    @Override
    public Client.Connector forRun() {
      return new ToServer((RunConnector) actions.forRun());
    }

    @Override
    public boolean mayBeCutOff(String observer) {
      return actions.mayBeCutOff(observer);
    }

    @Override
    public void onFault() {
      actions.onFault();
    }
  }

  /** Returns a hook after which a control finds the server as the run found it. */
  private Runnable reset() {
    var notes = Map.copyOf(server.notes);
    int pageSize = server.pageSize;
    boolean hasErrors = server.hasErrors;
    LongConsumer first = clock;
    return () -> {
      server.notes.keySet().retainAll(notes.keySet());
      server.notes.putAll(notes);
      server.pageSize = pageSize;
      server.hasErrors = hasErrors;
      clock = first;
    };
  }

  Trial trial(Actions actions) {
    Workload plain = actions.workload();
    Runnable reset = reset();
    return Trial.named("notes")
        .on(SimulatedBackend.of(1, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE))))
        .workload(
            new Workload(
                plain.name(),
                new ToServer((RunConnector) plain.connector()),
                plain.generator(),
                plain.finalGenerator(),
                plain.checkerName(),
                plain.checker()))
        .setup(nodes -> reset.run())
        .faults(new OneFault())
        .time(beforeFault.plusSeconds(2))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  /** Returns a run whose stored history has the same anomalies. */
  Run run(Actions actions) {
    Run run = trial(actions).recovery(ofSeconds(4)).run();
    Verdict again =
        Checkers.named("actions").orElseThrow().check(StoredRun.open(run.directory()).history());
    assertThat(again.anomalies()).isEqualTo(run.verdict().anomalies());
    return run;
  }

  void assertInconclusive(Actions actions, String reason) {
    Run run = run(actions);
    assertThat(run.outcome()).as(run.text()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().evidence().causes())
        .as(run.text())
        .anyMatch(gap -> gap.text().contains(reason));
  }

  static String because(Run run, String anomaly) {
    assertThat(run.verdict().counts()).as(run.text()).containsOnlyKeys(anomaly);
    return run.verdict().anomalies().get(0).because();
  }
}
