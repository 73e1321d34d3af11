package dev.ordeal.systems.network;

import dev.ordeal.systems.port.Bodies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a node says of its links. Times are nanoseconds, by the clock of whoever holds it.
 *
 * @param node who says it
 * @param number greater than that of all that it said before
 * @param neighbours whom it hears, and is heard by
 * @param born when it was said
 * @param silence how long a link had been silent that was lost just then; 0 if none was
 */
record LinkState(String node, long number, Set<String> neighbours, long born, long silence) {

  /** As another node sent it, which told how old it was. */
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
