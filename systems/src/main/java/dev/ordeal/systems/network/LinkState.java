package dev.ordeal.systems.network;

import dev.ordeal.systems.port.Bodies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A link-state advertisement: one node's report of its links. Times are in nanoseconds, on the
 * clock of the node that holds this record.
 *
 * @param node the originating node
 * @param number the sequence number, which is greater than that of the node's earlier
 *     advertisements
 * @param neighbours the nodes with which it has a working two-way link
 * @param born when the advertisement was created
 * @param silence if the advertisement reports the loss of a link, how long no message had arrived
 *     over that link; otherwise 0
 */
record LinkState(String node, long number, Set<String> neighbours, long born, long silence) {

  /** Parses an advertisement from another node, and converts its age to a local time. */
  static LinkState of(Map<String, @Nullable Object> body, long now) {
    return new LinkState(
        Bodies.text(body, "node"),
        Bodies.number(body, "number"),
        new TreeSet<>(Bodies.texts(body, "neighbours")),
        now - Bodies.number(body, "age"),
        Bodies.number(body, "silence"));
  }

  Map<String, @Nullable Object> body(long now) {
    return Bodies.of(
        "type",
        "links",
        "node",
        node,
        "number",
        number,
        "neighbours",
        List.copyOf(neighbours),
        "age",
        now - born,
        "silence",
        silence);
  }
}
