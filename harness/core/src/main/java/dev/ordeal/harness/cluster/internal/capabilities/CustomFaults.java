package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.ForwardingCluster;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The capability of a cluster whose backend defines custom faults. */
public record CustomFaults(SortedMap<String, CustomFault> byName) {
  /** Returns the definitions that a cluster has, by name. */
  public static SortedMap<String, CustomFault> of(Cluster cluster) {
    return cluster
        .capability(CustomFaults.class)
        .map(CustomFaults::byName)
        .orElse(Collections.emptySortedMap());
  }

  /** Returns a backend whose clusters also have this fault, in place of one with the same name. */
  public static Backend added(Backend backend, CustomFault fault) {
    return new ForwardingBackend(backend) {
      @Override
      protected Cluster stand(Cluster opened) {
        var all = new TreeMap<>(of(opened));
        all.put(fault.name(), fault);
        var faults = new CustomFaults(Collections.unmodifiableSortedMap(all));
        var links = new CustomLinks();
        return new ForwardingCluster(opened) {
          @Override
          public <C> Optional<C> capability(Class<C> kind) {
            return kind == CustomFaults.class
                ? Optional.of(kind.cast(faults))
                : kind == CustomLinks.class
                    ? Optional.of(kind.cast(links))
                    : super.capability(kind);
          }
        };
      }
    };
  }
}
