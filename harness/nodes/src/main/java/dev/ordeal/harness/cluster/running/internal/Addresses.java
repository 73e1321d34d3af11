package dev.ordeal.harness.cluster.running.internal;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Obtains and parses the addresses of an already running system's nodes, by calling the suppliers
 * that the user gave to {@code RunningBackend}.
 */
public final class Addresses {
  /** An optional scheme and user, then a host and a port, then an optional path. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:[A-Za-z][\\w+.:-]*://)?(?:[^@/]*@)?"
              + "(\\[[^\\]]+]|[^:/?#\\[\\]\\s]+):(\\d{1,5})(?:[/?#;].*)?");

  private static final int LAST_PORT = 65_535;

  private final List<Supplier<String>> suppliers;

  Addresses(List<Supplier<String>> suppliers) {
    this.suppliers = suppliers;
  }

  /**
   * Returns the current address of a node.
   *
   * @throws SetupFailure if the supplier throws or returns an invalid address
   */
  HostPort of(int index, String name) {
    String text;
    try {
      text = suppliers.get(index).get();
    } catch (RuntimeException failure) {
      throw new SetupFailure(
          "the address of "
              + name
              + " is not known yet: "
              + failure
              + "; start the node before the trial",
          failure);
    }
    return parse(name, String.valueOf(text));
  }

  public static HostPort parse(String name, String text) {
    var found = ADDRESS.matcher(text.strip());
    if (!found.matches() || Integer.parseInt(found.group(2)) > LAST_PORT) {
      throw new SetupFailure(
          "'"
              + text
              + "' is not a valid address for "
              + name
              + ": expected HOST:PORT, as in 127.0.0.1:5432");
    }
    int port = Integer.parseInt(found.group(2));
    if (port == 0) {
      throw new SetupFailure(
          "the port of "
              + name
              + " is 0, so the node is not running yet; if its port is assigned later, pass a"
              + " supplier: RunningBackend.at(() -> \"127.0.0.1:\" + port)");
    }
    return new HostPort(found.group(1), port);
  }
}
