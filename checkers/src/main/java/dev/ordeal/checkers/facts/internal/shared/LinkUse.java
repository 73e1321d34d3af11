package dev.ordeal.checkers.facts.internal.shared;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How one proxied link was used during a run.
 *
 * @param from the node that opens the connections, or {@code clients}
 * @param requests how often it connected to the proxy or sent data to it
 * @param directPorts the receiver's ports to which it connected past the proxy
 * @param strays the closed direct connections to the receiver that it may have owned
 * @param unexplained those of them that were closed while no observer can have used the receiver,
 *     and those of unknown receiver that ended with a reset
 * @param coincidences how often both ends opened a socket at once, while no proxy or observer did
 * @param isHeldDirectly whether it runs in the test's JVM, and that JVM had a direct connection to
 *     the receiver for most of the run
 * @param isHidden whether its sockets were unreadable for most of the run
 * @param sideChannel a UDP or Unix socket of the receiver that it may have used for most of the
 *     run, or else the receiver's own address if they exchanged packets, or empty
 */
public record LinkUse(
    String from,
    String to,
    long requests,
    List<Integer> directPorts,
    long strays,
    long unexplained,
    long coincidences,
    boolean isHeldDirectly,
    boolean isHidden,
    String sideChannel) {
  /** Returns whether the sender called the receiver, through the proxy or past it. */
  public boolean isUsed() {
    return requests > 0 || !directPorts.isEmpty();
  }

  Map<String, Object> plain() {
    return new TreeMap<>(
        Map.of(
            "from",
            from,
            "to",
            to,
            "requests",
            requests,
            "direct-ports",
            directPorts.stream().map(Long::valueOf).toList(),
            "strays",
            strays,
            "unexplained",
            unexplained,
            "coincidences",
            coincidences,
            "held-directly",
            isHeldDirectly,
            "hidden",
            isHidden,
            "side-channel",
            sideChannel));
  }

  static LinkUse of(PlainFields fields) {
    return new LinkUse(
        fields.text("from"),
        fields.text("to"),
        fields.number("requests"),
        fields.texts("direct-ports").stream().map(Integer::valueOf).toList(),
        fields.number("strays"),
        fields.number("unexplained"),
        fields.number("coincidences"),
        fields.flag("held-directly"),
        fields.flag("hidden"),
        fields.text("side-channel"));
  }
}
