package dev.ordeal.systems.replicated;

import dev.ordeal.systems.port.Bodies;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a client request that a node has forwarded to the leader.
 *
 * @param node the node that the client is connected to
 * @param life the random ID of that node's incarnation
 * @param id that node's sequence number for the request
 */
public record Ask(String node, long life, long id) {

  /** Returns the identity of the request in a message from the given node. */
  public static Ask of(String node, Map<String, @Nullable Object> body) {
    return new Ask(node, Bodies.number(body, "life"), Bodies.number(body, "id"));
  }

  /** Returns the message that carries the response to this request. */
  public Map<String, @Nullable Object> told(Map<String, @Nullable Object> answer) {
    return Bodies.of("type", "told", "life", life, "id", id, "answer", answer);
  }

  /** Returns the message that rejects one attempt of this request, which had no effect. */
  public Map<String, @Nullable Object> turnedDown(Map<String, @Nullable Object> body) {
    return Bodies.of("type", "elsewhere", "life", life, "id", id, "attempt", body.get("attempt"));
  }
}
