package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.toxiproxy.internal.access.Secret;

/**
 * Where the HTTP API of a Toxiproxy server is.
 *
 * @param prefix the text before the path of each request
 */
public record ControlAddress(HostPort server, String prefix) {
  /** Returns the address of an API that requires a secret. */
  public static ControlAddress guarded(HostPort server, Secret secret) {
    return new ControlAddress(server, "/" + secret.text());
  }

  /** Returns the server's address, without the secret. */
  @Override
  public String toString() {
    return server.toString();
  }
}
