package dev.ordeal.harness.internal.services;

import java.util.Locale;
import java.util.Optional;

/** What runs the nodes of a service, with the settings that only this kind of service has. */
public interface Runner {
  /** The kinds of service. */
  enum Kind {
    PROCESSES,
    CONTAINERS,
    /** Processes on other machines, which are reached over SSH. */
    HOSTS,
    /** Nodes that Ordeal does not start. */
    RUNNING;

    /** Returns the name of this kind in reports. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Kind kind();

  /** Fills in what is known only when a cluster opens, such as the port that an image exposes. */
  default ServiceSpec resolve(ServiceSpec spec) {
    return spec;
  }

  /**
   * Returns why two clusters cannot run this service at once, as a clause that follows its name.
   */
  default Optional<String> obstacleToCopies() {
    return Optional.empty();
  }

  /** Returns the host of a service in one cluster, without starting anything. */
  ServiceHost host(ServiceSpec spec, ClusterParts parts);
}
