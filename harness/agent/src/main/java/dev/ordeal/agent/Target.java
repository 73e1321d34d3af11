package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Scope;
import org.jspecify.annotations.Nullable;

/**
 * What an I/O call acts on.
 *
 * @param scope null if the harness has nothing to compare the call with
 * @param peer the service at the other end of an outgoing connection, or empty
 * @param isMultiplexed whether that connection is non-blocking, so that an event loop serves it
 */
record Target(@Nullable Scope scope, String peer, boolean isMultiplexed) {
  static final Target NONE = new Target(null, "", false);
  static final Target INCOMING = new Target(Scope.INCOMING, "", false);
  static final Target FILES = new Target(Scope.FILES, "", false);
}
