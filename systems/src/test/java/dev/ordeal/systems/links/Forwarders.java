package dev.ordeal.systems.links;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Builds trials of a {@link Forwarder} named {@code app} and its {@code ledger}. */
public final class Forwarders {
  /** A plan that exposes {@link Forwarder.Trait#LOSSY} as {@code lost-effect}. */
  public static final Plan OUTAGES =
      Plan.parse("partition app->ledger refuse, 400 ms of every 1 s");

  static final Question PING = Question.saying("ping\n");

  private Forwarders() {}

  /** Returns both services as processes. */
  public static Stack stack(Forwarder.Trait... traits) {
    // Any program on the machine could send to a UDP port, and so leave the link unverified.
    String hasUdp = String.valueOf(List.of(traits).contains(Forwarder.Trait.USES_UDP));
    var ledger = Service.java("ledger", Ledger.class).arguments("${port}", hasUdp).probe(PING);
    return Stack.of(app(ledger.exemptFromFaults(), traits));
  }

  static Service app(Service ledger, Forwarder.Trait... traits) {
    return Service.java("app", Forwarder.class)
        .dependsOn(ledger)
        .arguments("${port}", "${ledger.port}")
        .arguments(Stream.of(traits).map(Enum::name).toArray(String[]::new))
        .probe(Question.http("/"))
        .readyAt("/");
  }

  /** Returns the ids in the ledger, through a new direct connection. */
  public static List<String> ids(Node node) throws IOException {
    var at = node.direct("ledger");
    try (var socket = new Socket(at.host(), at.port())) {
      return Ledger.call(socket, "ids");
    }
  }

  /** Returns the workload: each acknowledged id must reach the ledger. */
  public static Actions orders() {
    return Actions.of("order", (http, id) -> http.post("/" + id))
        .eventually(Effect.exactlyOnce(Forwarders::ids))
        .quietPeriod(Duration.ofMillis(300));
  }

  /** Returns a trial of 3 s under {@link #OUTAGES}. */
  public static Trial trial(Trial trial, Forwarder.Trait... traits) {
    return trial.on(stack(traits)).workload(orders()).faults(OUTAGES).time(Duration.ofSeconds(3));
  }
}
