package dev.ordeal.systems.runtime;

/**
 * The network address at which a node listens or can be reached.
 *
 * @param host a host name or an IP address
 * @param port 1 to 65535, or 0 to listen on any free port
 */
public record Address(String host, int port) {

  /**
   * Parses an address of the form {@code host:port}.
   *
   * @throws IllegalArgumentException if the text has another form or the port is out of range
   */
  public static Address parse(String text) {
    int colon = text.lastIndexOf(':');
    try {
      int port = Integer.parseInt(text.substring(colon + 1));
      if (colon > 0 && port >= 0 && port <= 0xffff) {
        return new Address(text.substring(0, colon), port);
      }
    } catch (NumberFormatException e) {
      // Falls through to the exception below.
    }
    throw new IllegalArgumentException("'" + text + "' is not an address; write HOST:PORT");
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
