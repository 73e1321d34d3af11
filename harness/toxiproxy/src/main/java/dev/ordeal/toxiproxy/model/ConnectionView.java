package dev.ordeal.toxiproxy.model;

import java.time.Instant;

/**
 * A snapshot of a connection through a proxy.
 *
 * @param id the number of the connection, ascending within its proxy
 * @param client the address of the client
 * @param server the address of the upstream
 * @param state {@code open}, or a description of how the connection ended
 */
public record ConnectionView(
    long id,
    String proxy,
    String client,
    String server,
    Instant opened,
    Bytes upstream,
    Bytes downstream,
    String state) {

  /**
   * The byte counts for one direction of a proxied connection.
   *
   * @param received the bytes read from the sender
   * @param sent the bytes written to the receiver
   * @param held the bytes buffered in the proxy
   */
  public record Bytes(long received, long sent, long held) {}
}
