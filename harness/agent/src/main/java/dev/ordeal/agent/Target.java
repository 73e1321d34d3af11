package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Scope;
import org.jspecify.annotations.Nullable;

/**
 * What an I/O call acts on.
 *
 * @param scope null if the harness has nothing to compare the call with
 * @param peer the service at the other end of an outgoing connection, or empty
 * @param isMultiplexed whether that connection is non-blocking, so that an event loop serves it
 * @param port the local port of that connection; not positive if it has none yet
 */
record Target(@Nullable Scope scope, String peer, boolean isMultiplexed, int port) {
  static final Target NONE = new Target(null, "", false, 0);
  static final Target INCOMING = new Target(Scope.INCOMING, "", false, 0);
  static final Target FILES = new Target(Scope.FILES, "", false, 0);
}
