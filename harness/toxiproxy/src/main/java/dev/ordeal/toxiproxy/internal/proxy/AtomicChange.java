package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.Names;
import dev.ordeal.toxiproxy.internal.toxic.Toxic;
import dev.ordeal.toxiproxy.model.ConnectFault;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.proxy.ListenAddress;
import dev.ordeal.toxiproxy.proxy.ProxyChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes several proxies atomically, in three steps. First, it validates all changes. Next, it
 * performs the actions that can fail (binding ports, changing connect faults), and records them in
 * an undo log. Finally, it applies the remaining changes. All of this is one task of the event
 * loop, so no partial change is visible.
 */
final class AtomicChange {
  /** An existing or new proxy, with its validated toxics. */
  private record Planned(Proxy proxy, ProxyChange change, boolean isNew, List<Toxic> toxics) {
    boolean enabledAfterwards() {
      return change.enabled().orElse(isNew || proxy.enabled());
    }
  }

  private final Resources resources;
  private final Map<String, Proxy> proxies;
  private final Deque<Runnable> undo = new ArrayDeque<>();

  AtomicChange(Resources resources, Map<String, Proxy> proxies) {
    this.resources = resources;
    this.proxies = proxies;
  }

  /** Applies all changes, or none if it throws. Returns the proxies in the order of the changes. */
  List<Proxy> apply(List<ProxyChange> changes) {
    List<Planned> plan = plan(changes);
    try {
      plan.forEach(this::takePort);
      plan.forEach(this::changeConnectFault);
    } catch (Refusal refusal) {
      undo.forEach(Runnable::run);
      throw refusal;
    }
    plan.forEach(this::settle);
    resources.events().add("changed_together", "", plan.size() + " proxies");
    return plan.stream().map(Planned::proxy).toList();
  }

  private List<Planned> plan(List<ProxyChange> changes) {
    Set<String> names = new HashSet<>();
    List<Planned> plan = new ArrayList<>();
    for (ProxyChange change : changes) {
      if (!names.add(change.name())) {
        throw Refusal.badRequest("proxy " + change.name() + " is named twice");
      }
      plan.add(plan(change));
    }
    return plan;
  }

  private Planned plan(ProxyChange change) {
    List<Toxic> toxics = Toxic.all(change.toxics().orElse(List.of()));
    Proxy existing = proxies.get(change.name());
    if (existing == null) {
      return new Planned(created(change), change, true, toxics);
    }
    if (change.listen().filter(wanted -> !existing.listensLike(wanted)).isPresent()) {
      throw Refusal.badRequest(
          ("the listen address of proxy %s cannot be changed in an atomic change: use POST"
                  + " /proxies/%s")
              .formatted(change.name(), change.name()));
    }
    return new Planned(existing, change, false, toxics);
  }

  private Proxy created(ProxyChange change) {
    Names.addressable(change.name());
    String upstream =
        change
            .upstream()
            .filter(text -> !text.isEmpty())
            .orElseThrow(() ->
                new Refusal(
                    404,
                    "proxy not found: " + change.name() + "; to create it, specify an upstream"));
    ListenAddress listen = change.listen().orElseGet(() -> ListenAddress.resolve(""));
    return new Proxy(resources, change.name(), listen, upstream);
  }

  private void takePort(Planned planned) {
    Proxy proxy = planned.proxy();
    if (planned.enabledAfterwards() && !proxy.enabled()) {
      proxy.update(planned.change().listen(), Optional.empty(), true);
      undo.push(proxy::stop);
    }
  }

  private void changeConnectFault(Planned planned) {
    Proxy proxy = planned.proxy();
    ConnectFault before = proxy.fault();
    planned.change().connect().ifPresent(proxy::become);
    undo.push(() -> proxy.become(before));
  }

  private void settle(Planned planned) {
    Proxy proxy = planned.proxy();
    ProxyChange change = planned.change();
    change.keepEnds().ifPresent(proxy::keepEnds);
    proxy.update(Optional.empty(), change.upstream(), planned.enabledAfterwards());
    if (planned.isNew() || change.toxics().isPresent()) {
      proxy.toxics().become(planned.toxics());
    }
    proxies.put(proxy.name(), proxy);
  }
}
