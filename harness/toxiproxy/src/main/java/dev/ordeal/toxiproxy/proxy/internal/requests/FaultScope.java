package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.internal.model.ConnectionFault;
import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.Refusal;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The requests that one fault may affect.
 *
 * @param request their name; absent for all
 * @param left how many more it may affect, on all its proxies together
 */
public record FaultScope(Optional<String> request, AtomicLong left) {
  /** Returns a scope of any number of requests, whatever their names. */
  public static FaultScope unlimited() {
    return new FaultScope(Optional.empty(), new AtomicLong(Long.MAX_VALUE));
  }

  /**
   * Returns the scope that the fields of an API request give a fault.
   *
   * @throws Refusal with status 400 if a value is invalid
   */
  public static FaultScope of(Fields fields, ConnectionFault fault) {
    long count = fields.whole("count").orElse(Long.MAX_VALUE);
    if (count < 1) {
      throw Refusal.badRequest("count must be positive, but was " + count);
    }
    Optional<String> request = fields.text("request");
    if (fault.isOfOpenConnections()
        && fault.kind() != ConnectionFault.Kind.DISCONNECT
        && (request.isPresent() || count < Long.MAX_VALUE)) {
      throw Refusal.badRequest("request and count do not apply to a silence or a demotion");
    }
    return new FaultScope(request, new AtomicLong(count));
  }
}
