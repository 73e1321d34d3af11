package dev.ordeal.toxiproxy.internal.model;

import dev.ordeal.toxiproxy.model.ToxicSpec;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a proxy, as given in a request to the Toxiproxy API. Fields that the request
 * omits are empty.
 *
 * @param toxics the initial toxics. This field is Ordeal's extension; the original Toxiproxy
 *     ignores it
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

  /** Returns whether a newly created proxy starts listening. The default is true. */
  public boolean startsEnabled() {
    return enabled.orElse(true);
  }
}
