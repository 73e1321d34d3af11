package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import java.util.Optional;

/**
 * What the client of a silent connection waits for.
 *
 * @param pending the oldest request that lacked its response when the silence began
 * @param usual how the client presumably waits for a later request, which the proxy does not see
 */
record Expectation(String protocol, Optional<Call> pending, Call.Wait usual) {
  /** Returns the request that the client has sent, given that it has sent one. */
  Call call() {
    return pending.orElseGet(() -> new Call("a request", Call.Role.OPAQUE, usual));
  }
}
