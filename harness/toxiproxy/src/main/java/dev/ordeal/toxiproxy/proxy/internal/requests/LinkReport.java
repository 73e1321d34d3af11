package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.util.List;
import java.util.Map;

/**
 * The requests of one proxy, without those of probes.
 *
 * @param mostConnections the greatest number of connections that were open at once
 * @param leftovers the connections and streams that a fault has left silent or read-only
 */
public record LinkReport(
    String proxy,
    Map<String, CallTable.Row> requests,
    int mostConnections,
    int leftovers,
    List<Unanswered> unanswered,
    List<Held> held) {
  /** A request or response that a fault holds, and for which its client still waits. */
  public record Held(String request, boolean isResponse) {}

  /**
   * A silenced request whose client has kept its connection or stream open.
   *
   * @param id unique within the proxy
   * @param isUndetectable whether its packets are still acknowledged
   */
  public record Unanswered(
      long id,
      String protocol,
      String request,
      Call.Wait waiting,
      long millis,
      boolean isUndetectable) {}
}
