package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.nemesis.internal.evidence.LinkTraffic;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The faults of the connections from a client to a server. No probe confirms them: the proxies
 * count what they did to the system's own traffic.
 */
public final class ConnectionFaults {
  /** Delivers requests, and loses some of their responses. */
  public static final FaultKind LOSE_RESPONSES =
      FaultKind.of(
          "lose-responses shape probability then request count",
          "heal-lose-responses",
          () ->
              new Counted(
                  "lose responses",
                  ConnectionFaults::losing,
                  "responses lost",
                  "no response was lost: the links carried too few requests; raise the"
                      + " probability, or let the fault last longer"));

  /** Silences the open connections for good. Its heal only collects the evidence. */
  public static final FaultKind SILENCE =
      FaultKind.of(
          "silence shape scope",
          "end-silence",
          () ->
              new Counted(
                  "silence connections",
                  ConnectionFaults::silencing,
                  "connections silenced and then used",
                  "no silenced connection carried data: the links were idle; let the fault last"
                      + " longer"));

  /** Resets the open connections. Its heal only collects the evidence. */
  public static final FaultKind DISCONNECT =
      FaultKind.of(
          "disconnect shape request count",
          "end-disconnect",
          () ->
              new Counted(
                  "reset open connections",
                  any -> new Disturbance.Disconnecting(),
                  "connections reset",
                  "no connection was open: let the fault last longer"));

  /** Responds to some HTTP requests with an error status. */
  public static final FaultKind HTTP_ERROR =
      FaultKind.of(
          "http-error shape status processing probability request count",
          "heal-http-error",
          () ->
              new Counted(
                  "inject HTTP errors",
                  ConnectionFaults::failing,
                  "errors returned",
                  "no error was returned: the links carried too few HTTP requests; raise the"
                      + " probability, or let the fault last longer"));

  /** Holds requests or responses until its heal. */
  public static final FaultKind HOLD =
      FaultKind.of(
          "hold shape held request count",
          "heal-hold",
          () ->
              new Counted(
                  "hold requests",
                  parameters ->
                      new Disturbance.Holding(parameters.text("held").equals("responses")),
                  "messages held",
                  "nothing was held: the links were idle; let the fault last longer"));

  /** Holds requests until its heal, and then delivers them even if their client has gone. */
  public static final FaultKind DELIVER_LATE =
      FaultKind.of(
          "deliver-late shape request count",
          "heal-deliver-late",
          () ->
              new Counted(
                  "deliver requests late",
                  any -> new Disturbance.HoldingPastClose(),
                  "requests whose client had given up",
                  "no client gave up a held request and closed its connection"));

  /** The key of the name of the requests that a fault affects. */
  public static final String REQUEST = "request";

  /** The key of the number of requests that a fault affects at most on each link. */
  public static final String COUNT = "count";

  static final List<FaultKind> KINDS =
      List.of(LOSE_RESPONSES, SILENCE, DISCONNECT, HTTP_ERROR, HOLD, DELIVER_LATE);

  private ConnectionFaults() {}

  private static double probability(Parameters parameters) {
    return Double.parseDouble(parameters.text("probability"));
  }

  private static Disturbance.OfConnections losing(Parameters parameters) {
    return new Disturbance.LosingResponses(
        probability(parameters), parameters.text("then").equals("silence"));
  }

  private static Disturbance.OfConnections silencing(Parameters parameters) {
    return new Disturbance.Silencing(
        parameters.has("scope") && parameters.text("scope").equals("requests"));
  }

  private static Disturbance selecting(Disturbance.OfConnections fault, Parameters parameters) {
    var request = Optional.of(REQUEST).filter(parameters::has).map(parameters::text);
    var count =
        Optional.of(COUNT).filter(parameters::has).map(parameters::text).map(Integer::valueOf);
    return request.isEmpty() && count.isEmpty()
        ? fault
        : new Disturbance.Selecting(fault, request, count);
  }

  /** Lists the names that a user may have meant. */
  private static String unmatched(String request, String ifSeen, Grudge grudge, Cluster cluster) {
    var names =
        cluster.capability(LinkRequests.class).stream()
            .flatMap(all -> all.seen().stream())
            .filter(one -> grudge.links().contains(one.link()))
            .map(LinkRequests.Request::name)
            .distinct()
            .toList();
    return "no request named "
        + request
        + " was affected"
        + (names.isEmpty() || names.contains(request)
            ? ": " + ifSeen
            : "; the links have carried: " + String.join(", ", names));
  }

  private static boolean needsHttp(Disturbance fault) {
    return fault instanceof Disturbance.FailingHttp
        || fault.equals(new Disturbance.Silencing(/* isOfRequests= */ true));
  }

  private static Disturbance.OfConnections failing(Parameters parameters) {
    return new Disturbance.FailingHttp(
        Integer.parseInt(parameters.text("status")),
        parameters.text("processing").equals("after"),
        probability(parameters));
  }

  /**
   * Confirms a fault if it has changed some of the system's traffic, and met none that it could not
   * read.
   *
   * @param what describes what the proxies count
   */
  static ProbeResult counted(Network.Imposed imposed, String what, Supplier<String> ifNone) {
    var unreadable = imposed.unreadable();
    if (unreadable.isPresent()) {
      return new ProbeResult(false, unreadable.get());
    }
    var counts =
        imposed.affected().entrySet().stream()
            .filter(one -> one.getValue() > 0)
            .map(one -> one.getValue() + " on " + one.getKey().from() + "->" + one.getKey().to())
            .collect(Collectors.joining(", "));
    return counts.isEmpty()
        ? new ProbeResult(false, ifNone.get())
        : new ProbeResult(true, what + ": " + counts);
  }

  /**
   * A fault that is confirmed by the count of the proxies.
   *
   * @param counted what the proxies count
   * @param ifNone the observation if they counted nothing
   */
  private record Counted(
      String what,
      Function<Parameters, Disturbance.OfConnections> disturbance,
      String counted,
      String ifNone)
      implements Mechanism {

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      var network = Capabilities.require(cluster, Network.class, what);
      var wanted = disturbance.apply(parameters);
      Capabilities.requireNo(
          cluster, what, network.objection(parameters.someLinks(cluster), wanted));
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
      var network = Capabilities.require(cluster, Network.class, what);
      Grudge grudge =
          LinkTraffic.shortlyBefore(cluster, undo.links().sinceStart())
              .firstInUse(parameters.links(cluster));
      var fault = disturbance.apply(parameters);
      var imposed = network.impose(grudge.links(), selecting(fault, parameters));
      undo.addCounted(parameters.request().id(), imposed);
      String ifSeen =
          fault instanceof Disturbance.HoldingPastClose ? ifNone : "let the fault last longer";
      Supplier<String> missed =
          () ->
              parameters.has(REQUEST)
                  ? unmatched(parameters.text(REQUEST), ifSeen, grudge, cluster)
                  : ifNone;
      undo.probeAtHeal(() ->
          ConnectionFaults.counted(
              imposed,
              counted,
              () -> needsHttp(fault) ? imposed.obstacle().orElseGet(missed) : missed.get()));
      return new Effect(
          parameters.impactOn(grudge), new ProbeResult(false, ProbeReason.AT_HEAL.text()));
    }
  }
}
