package dev.ordeal.harness;

import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.Tracing;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.Trace;
import dev.ordeal.results.run.internal.Diagram;
import dev.ordeal.results.run.internal.Diagram.Kind;
import dev.ordeal.results.run.internal.Diagram.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the trace of a simulation, and the sequence diagram that a failed run stores. */
@Tag("ci")
class FailureDiagramTest {
  /** Reports the last successful operation. */
  private static final Checker LAST_IS_WRONG =
      history -> {
        Op last = history.stream().filter(op -> op.type() == Op.Type.OK).reduce((a, b) -> b).get();
        return Verdict.of(List.of(Anomaly.of("stale-read", "it is wrong", last)));
      };

  @TempDir private Path store;

  /** n1 has n2 sync each request before it responds. */
  private static final class Relay implements SimulatedNode {
    private final Consumer<SimulatedHost> background;
    private @Nullable SimulatedHost host;

    Relay(Consumer<SimulatedHost> background) {
      this.background = background;
    }

    @Override
    public void start(SimulatedHost given) {
      host = given;
      background.accept(given);
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {
      var own = Objects.requireNonNull(host);
      switch (String.valueOf(body.get("type"))) {
        case "put" -> own.send("n2", Map.of("type", "copy", "of", body, "client", src));
        case "copy" -> own.disk().sync(() -> own.send(src, Map.of("type", "copied", "of", body)));
        case "copied" -> {
          var copy = (Map<?, ?>) Objects.requireNonNull(body.get("of"));
          var put = (Map<?, ?>) Objects.requireNonNull(copy.get("of"));
          Object id = Objects.requireNonNull(put.get("msg_id"));
          own.send(String.valueOf(copy.get("client")), Map.of("type", "ok", "in_reply_to", id));
        }
        case "poison" -> own.always(false, "no poison");
        default -> {}
      }
    }
  }

  private static void every(SimulatedHost host, Duration period, Runnable task) {
    host.after(
        period,
        () -> {
          task.run();
          every(host, period, task);
        });
  }

  private static void beat(SimulatedHost host, String from, String to, String type) {
    if (host.name().equals(from)) {
      every(host, ofMillis(10), () -> host.send(to, Map.of("type", type)));
    }
  }

  private Trial trial(Consumer<SimulatedHost> background, Checker checker) {
    var puts = invoke("put").repeat().stagger(ofMillis(100));
    var connector = RpcClient.connector(ofSeconds(1));
    return Trial.named("diagram")
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(4, name -> new Relay(background)))
        .workload(new Workload("puts", connector, puts, Generators.nothing(), "own", checker))
        .concurrency(1)
        .time(ofSeconds(2))
        .seed(1)
        .quiet()
        .store(RunStore.at(store));
  }

  private static Diagram diagram(Run run) {
    return Diagram.read(run.directory().resolve(Diagram.FILE));
  }

  private static List<String> arrows(Diagram diagram, Kind... kinds) {
    return diagram.rows().stream()
        .filter(row -> List.of(kinds).contains(row.kind()))
        .flatMap(row -> row.arrows().stream().map(a -> a.from() + " " + row.label() + " " + a.to()))
        .toList();
  }

  @Test
  void the_messages_of_the_witness_are_followed_through_a_disk_sync() {
    var diagram = diagram(trial(host -> {}, LAST_IS_WRONG).run());

    assertThat(arrows(diagram, Kind.values()))
        .containsExactly("p0 put n1", "n1 copy n2", "n2 copied n1", "n1 ok p0");
    assertThat(diagram.rows())
        .extracting(Row::kind)
        .containsExactly(Kind.FOLD, Kind.INVOKE, Kind.WITNESS, Kind.WITNESS, Kind.VIOLATION);
  }

  @Test
  void heartbeats_are_folded_and_messages_outside_the_causal_past_are_only_counted() {
    Consumer<SimulatedHost> background =
        host -> {
          beat(host, "n3", "n2", "beat");
          beat(host, "n4", "n4", "tick");
          beat(host, "n4", "n3", "gossip");
        };
    var reaching = diagram(trial(background, LAST_IS_WRONG).run());
    var apart = diagram(trial(host -> beat(host, "n4", "n3", "gossip"), LAST_IS_WRONG).run());

    assertThat(arrows(reaching, Kind.MESSAGE))
        .containsExactlyInAnyOrder("n3 beat n2", "n4 gossip n3");
    assertThat(reaching.rows()).anyMatch(row -> row.text().matches(".*\\d{3} .*messages .*beat.*"));
    assertThat(arrows(apart, Kind.MESSAGE)).isEmpty();
    assertThat(apart.omitted()).anyMatch(text -> text.contains("cannot have influenced"));
  }

  @Test
  void a_crash_and_the_message_that_it_loses_are_marked() {
    Consumer<SimulatedHost> background =
        host -> {
          beat(host, "n1", "n3", "beat");
          if (host.name().equals("n3")) {
            host.after(ofMillis(505), () -> Integer.parseInt("boom"));
          }
        };

    var rows = diagram(trial(background, LAST_IS_WRONG).run()).rows();

    var crash = rows.stream().filter(row -> row.kind() == Kind.CHANGE).findFirst().orElseThrow();
    assertThat(crash.text()).startsWith("n3 is down: crash: java.lang.NumberFormatException");
    assertThat(crash.states()).containsExactly("runs", "runs", "down", "runs");
    var lost = rows.get(rows.indexOf(crash) + 1).arrows().get(0);
    assertThat(lost.arrives()).isEqualTo(Diagram.Arrow.LOST);
    assertThat(lost.detail()).contains("sent at 0.510s, lost: the receiver was down");
  }

  @Test
  void a_failed_assertion_ends_the_diagram_with_the_message_that_caused_it() {
    Consumer<SimulatedHost> background =
        host -> {
          if (host.name().equals("n4")) {
            host.after(ofMillis(700), () -> host.send("n3", Map.of("type", "poison")));
          }
        };

    var diagram = diagram(trial(background, history -> Verdict.valid()).run());

    assertThat(arrows(diagram, Kind.values())).containsExactly("n4 poison n3");
    assertThat(diagram.rows()).extracting(Row::kind).containsExactly(Kind.WITNESS, Kind.VIOLATION);
  }

  @Test
  void the_diagram_is_bounded_if_no_message_repeats() {
    Consumer<SimulatedHost> background =
        host -> every(host, ofMillis(2), () -> host.send("n1", Map.of("type", "t" + host.now())));

    var diagram = diagram(trial(background, LAST_IS_WRONG).run());

    assertThat(diagram.rows()).hasSizeBetween(10, 100);
    assertThat(diagram.rows().get(0).text()).startsWith("left out: ");
  }

  @Test
  void a_valid_run_stores_no_diagram() {
    Run run = trial(host -> {}, history -> Verdict.valid()).run();

    assertThat(run.directory().resolve(Diagram.FILE)).doesNotExist();
  }

  @Test
  void the_report_is_rendered_from_the_stored_diagram_and_survives_its_damage() throws IOException {
    Run run = trial(host -> {}, LAST_IS_WRONG).run();
    var stored = StoredRun.open(run.directory());

    assertThat(stored.page()).contains("\"label\":\"copied\"");
    Files.writeString(run.directory().resolve(Diagram.FILE), "{\"rows\": 1");
    assertThat(stored.page()).contains("because of a damaged file");
  }

  private static Trace trace(Site site, Duration period, Map<String, @Nullable Object> body) {
    Consumer<SimulatedHost> sending = host -> every(host, period, () -> host.send("n1", body));
    try (var cluster = SimulatedBackend.of(1, name -> new Relay(sending)).open(site)) {
      var time = cluster.capability(VirtualTime.class).orElseThrow();
      while (time.runNext(ofSeconds(1).toNanos())) {}
      return cluster.capability(Tracing.class).orElseThrow().trace();
    }
  }

  @Test
  void the_trace_discards_the_oldest_bodies_and_then_the_oldest_messages() {
    var site = new Site(1, store, store.resolve("data"));
    var large = trace(site, ofMillis(5), Map.of("items", Collections.nCopies(10_000, 1L)));
    var many = trace(site, Duration.ofNanos(4_000), Map.of());

    assertThat(large.since()).isZero();
    assertThat(large.messages().get(0).body()).isNull();
    assertThat(large.messages().get(199).body()).isNotNull();
    assertThat(many.messages()).hasSize(200_000);
    assertThat(many.since()).isEqualTo(ofMillis(200).toNanos());
  }

  @Test
  void a_run_without_files_traces_nothing() {
    var trace = trace(Site.withoutFiles(1), ofMillis(5), Map.of());

    assertThat(trace.messages()).isEmpty();
    assertThat(trace.changes()).isEmpty();
  }
}
