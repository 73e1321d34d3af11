package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.Stream;
import dev.ordeal.toxiproxy.internal.toxic.Toxic;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.model.ToxicView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The toxics of one proxy, which apply to all of its connections. */
final class Toxics {
  private final EventLog events;
  private final String proxy;
  private final Clients clients;
  private final Map<String, PlacedToxic> toxics = new LinkedHashMap<>();
  private long created;

  Toxics(EventLog events, String proxy, Clients clients) {
    this.events = events;
    this.proxy = proxy;
    this.clients = clients;
  }

  /** Returns all toxics in order of creation. */
  Collection<PlacedToxic> placed() {
    return toxics.values();
  }

  /** Returns the upstream toxics and then the downstream ones, each in order of creation. */
  List<ToxicView> views() {
    List<ToxicView> views = new ArrayList<>();
    for (Stream stream : Stream.values()) {
      for (PlacedToxic placed : toxics.values()) {
        if (placed.toxic().stream() == stream) {
          views.add(placed.toxic().view());
        }
      }
    }
    return views;
  }

  boolean has(String name) {
    return toxics.containsKey(name);
  }

  /**
   * Returns the toxic with the given name.
   *
   * @throws Refusal with status 404 if there is none
   */
  Toxic get(String name) {
    PlacedToxic placed = toxics.get(name);
    if (placed == null) {
      throw Refusal.notFound("toxic");
    }
    return placed.toxic();
  }

  /** Adds a toxic to every connection. Its name must not be in use. */
  void add(Toxic toxic) {
    PlacedToxic placed = new PlacedToxic(toxic, created++);
    toxics.put(toxic.name(), placed);
    clients.forEach(connection -> connection.add(placed));
    logEvent("toxic_added", toxic);
  }

  /** Updates the settings of an existing toxic on every connection. */
  void update(Toxic toxic) {
    toxics.computeIfPresent(
        toxic.name(), (name, placed) -> new PlacedToxic(toxic, placed.ordinal()));
    clients.forEach(connection -> connection.update(toxic));
    logEvent("toxic_updated", toxic);
  }

  /**
   * Removes a toxic from every connection.
   *
   * @throws Refusal with status 404 if there is no such toxic
   */
  void remove(String name) {
    Toxic toxic = get(name);
    toxics.remove(name);
    clients.forEach(connection -> connection.remove(toxic));
    logEvent("toxic_removed", toxic);
  }

  void removeAll() {
    List.copyOf(toxics.keySet()).forEach(this::remove);
  }

  /**
   * Replaces the toxics with minimal changes. Identical ones are kept, those with other settings
   * are updated, the rest are removed, and new ones are appended.
   */
  void become(List<Toxic> wanted) {
    Map<String, Toxic> left = new LinkedHashMap<>();
    wanted.forEach(toxic -> left.put(toxic.name(), toxic));
    for (PlacedToxic placed : List.copyOf(toxics.values())) {
      Toxic now = placed.toxic();
      Toxic next = left.get(now.name());
      if (next == null || next.type() != now.type() || next.stream() != now.stream()) {
        remove(now.name());
      } else {
        left.remove(now.name());
        if (!next.equals(now)) {
          update(next);
        }
      }
    }
    left.values().forEach(this::add);
  }

  private void logEvent(String what, Toxic toxic) {
    events.add(
        what,
        proxy,
        "%s: %s %s, toxicity %s, %s"
            .formatted(
                toxic.name(),
                toxic.type().name(),
                toxic.streamText(),
                toxic.toxicity(),
                toxic.attributes().values()));
  }
}
