package dev.ordeal.nemesis;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Presents a simulated cluster as services, to test schedules in virtual time: {@code app} (n1 and
 * n2), {@code db} (n3, no JVM), {@code cache} (n4, no disk faults) and the exempt HTTP service
 * {@code pay} (n5).
 */
final class SimulatedServices {
  private static final Services SERVICES =
      new Services(
          List.of(
              new Member("db", "processes", List.of("n3"), List.of(), false, false),
              new Member("cache", "processes", List.of("n4"), List.of(), false, false),
              new Member("pay", "running", List.of("n5"), List.of(), true, true),
              new Member(
                  "app",
                  "processes",
                  List.of("n1", "n2"),
                  List.of("db", "cache", "pay"),
                  false,
                  true)));

  private SimulatedServices() {}

  /**
   * Returns the cluster.
   *
   * @param restart the virtual time that the restart of n1 takes
   */
  static Cluster of(Testbed testbed, Duration restart) {
    Cluster cluster = testbed.cluster();
    var processes = cluster.capability(Processes.class).orElseThrow();
    var jvms = cluster.capability(Jvms.class).orElseThrow();
    InvocationHandler slowStart =
        (self, method, args) -> {
          if (method.getName().equals("startTogether")
              && ((List<?>) args[0]).contains(testbed.node("n1"))) {
            testbed.pass(restart);
          }
          return method.invoke(processes, args);
        };
    InvocationHandler exceptDb =
        (self, method, args) ->
            method.getName().equals("obstacle") && ((Node) args[1]).name().equals("n3")
                ? Optional.of("n3 is no JVM")
                : method.invoke(jvms, args);
    var disks = cluster.capability(Disks.class).orElseThrow();
    InvocationHandler exceptCache =
        (self, method, args) ->
            method.getName().equals("obstacle") && ((Node) args[0]).name().equals("n4")
                ? Optional.of("n4 has none")
                : method.invoke(disks, args);
    var busy = new BusyTraffic(Map.of(), Map.of());
    var ofReplicas = Set.of(new Link("n1", "n2"), new Link("n2", "n1"));
    InvocationHandler exceptReplicas =
        (self, method, args) ->
            method.getName().equals("ever")
                ? busy.ever().stream()
                    .filter(one -> !ofReplicas.contains(one))
                    .collect(Collectors.toSet())
                : method.invoke(busy, args);
    return new Lacking(
        cluster,
        Map.of(
            Services.class, Optional.of(SERVICES),
            // The idle workload always succeeds, so one of its nodes must never be down.
            Roles.class, Optional.of(new Roles(Map.of(), Set.of("n1", "n2", "n5"))),
            Traffic.class, Optional.of(proxy(Traffic.class, exceptReplicas)),
            Disks.class, Optional.of(proxy(Disks.class, exceptCache)),
            Processes.class, Optional.of(proxy(Processes.class, slowStart)),
            Jvms.class, Optional.of(proxy(Jvms.class, exceptDb)),
            Network.class,
                Optional.of(new Counting(cluster.capability(Network.class).orElseThrow()))));
  }

  static Object proxy(Class<?> type, InvocationHandler handler) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  /** Pretends that each fault of connections affects one request on each link. */
  private record Counting(Network simulated) implements Network {
    @Override
    public Imposed impose(Set<Link> links, Disturbance disturbance) {
      if (!(disturbance instanceof Disturbance.OfConnections)) {
        return simulated.impose(links, disturbance);
      }
      return new Imposed() {
        @Override
        public void lift() {}

        @Override
        public Map<Link, Long> affected() {
          return links.stream().collect(Collectors.toMap(link -> link, link -> 1L));
        }
      };
    }

    @Override
    public void heal() {
      simulated.heal();
    }
  }

  /** Runs a plan on a cluster in a new world, and stores the run in the folder. */
  static Run run(Path folder, Plan plan, int seconds, Function<Testbed, Cluster> cluster)
      throws IOException {
    return run(folder, plan, seconds, cluster, trial -> trial);
  }

  /** Runs a plan in a trial with further settings. */
  static Run run(
      Path folder,
      Plan plan,
      int seconds,
      Function<Testbed, Cluster> cluster,
      UnaryOperator<Trial> settings)
      throws IOException {
    try (var testbed = new Testbed(folder.resolve("world"))) {
      var store = RunStore.at(folder.resolve("runs")).withoutReports();
      return settings
          .apply(Rehearsal.in(folder).trial(plan))
          .time(Duration.ofSeconds(seconds))
          .on(cluster.apply(testbed), store.create("plan", Instant.now()))
          .run();
    }
  }
}
