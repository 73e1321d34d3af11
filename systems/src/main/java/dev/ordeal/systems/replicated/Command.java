package dev.ordeal.systems.replicated;

import dev.ordeal.systems.port.Bodies;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client request in a replicated log. After retries, the log may contain the same command several
 * times.
 *
 * @param session the session in which duplicates are detected: either the name of the node that
 *     forwarded the request, or the ID that {@link Sessions#open} gave to a client
 * @param life the random ID of the forwarding node's incarnation (process lifetime), or 0 for a
 *     client's session
 * @param serial the sequence number within the session
 * @param done the lowest sequence number in the session whose response is still awaited
 * @param request the operation to execute
 */
public record Command(
    String session, long life, long serial, long done, Map<String, @Nullable Object> request) {

  /** Returns this command in the form in which it is sent and stored. */
  public Map<String, @Nullable Object> body() {
    return Bodies.of(
        "session", session, "life", life, "serial", serial, "done", done, "request", request);
  }

  /**
   * Parses a command from a message body.
   *
   * @throws dev.ordeal.systems.port.MalformedBodyException if the body is not a command
   */
  public static Command of(Map<String, @Nullable Object> body) {
    return new Command(
        Bodies.text(body, "session"),
        Bodies.number(body, "life"),
        Bodies.number(body, "serial"),
        Bodies.number(body, "done"),
        Bodies.fields(body, "request"));
  }
}
