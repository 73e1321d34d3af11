package dev.ordeal.toxiproxy.model;

import java.util.List;
import java.util.Optional;

/**
 * The proxy settings in a request. Fields that the request omits are empty.
 *
 * @param toxics the initial toxics, an extension that Toxiproxy ignores
 */
public record ProxySpec(
    String name,
    Optional<String> listen,
    Optional<String> upstream,
    Optional<Boolean> enabled,
    List<ToxicSpec> toxics) {

  /** Creates a specification with a copy of the list. */
  public ProxySpec {
    toxics = List.copyOf(toxics);
  }

  /** Creates a specification without toxics. */
  public ProxySpec(
      String name, Optional<String> listen, Optional<String> upstream, Optional<Boolean> enabled) {
    this(name, listen, upstream, enabled, List.of());
  }

  /** Returns whether a newly created proxy starts listening. The default is true. */
  public boolean startsEnabled() {
    return enabled.orElse(true);
  }
}
