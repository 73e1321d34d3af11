package dev.ordeal.toxiproxy.model;

import java.util.List;

/** A snapshot of a proxy, as the API returns it. */
public record ProxyView(
    String name, String listen, String upstream, boolean enabled, List<ToxicView> toxics) {
  /** Creates a snapshot with a copy of the list. */
  public ProxyView {
    toxics = List.copyOf(toxics);
  }
}
