package dev.ordeal.systems.sabotage;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.commit.CommitTrials;
import dev.ordeal.systems.counter.CounterTrials;
import dev.ordeal.systems.links.Forwarder.Trait;
import dev.ordeal.systems.links.Forwarders;
import dev.ordeal.systems.lock.LockTrials;
import dev.ordeal.systems.ring.RingTrials;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Takes a trial that detects a bug, and breaks one part of its set-up. The seed decides how. */
final class Sabotages {
  /**
   * A trial before and after the sabotage.
   *
   * @param finding a regular expression for the code of the finding that names the broken part
   */
  record Pair(Trial intact, Trial broken, String finding) {}

  private final Trial trial;
  private final SplittableRandom random;

  Sabotages(Trial trial) {
    this.trial = trial;
    this.random = new SplittableRandom(trial.seed());
  }

  Pair bypassedLink() {
    var traits = new ArrayList<>(List.of(Trait.LOSSY));
    Stream.of(Trait.NO_POOL, Trait.CACHES_PORT)
        .filter(any -> random.nextBoolean())
        .forEach(traits::add);
    Trial intact = lossy(traits);
    traits.add(random.nextBoolean() ? Trait.BYPASSES : Trait.BYPASSES_TO_SECOND_PORT);
    // The sender of a short connection is known only if a sample happens to see it.
    String code = traits.contains(Trait.NO_POOL) ? "link-(bypassed|unverified)" : "link-bypassed";
    return new Pair(intact, lossy(traits), code + ":app->ledger");
  }

  Pair deadObserver() {
    var left = new AtomicInteger(random.nextInt(1, 4));
    Observer dying =
        node -> {
          if (left.getAndDecrement() <= 0) {
            throw new IOException("the connection is closed");
          }
          return Forwarders.ids(node);
        };
    Trial intact = lossy(List.of(Trait.LOSSY));
    var blind =
        Actions.of("order", (http, id) -> http.post("/" + id))
            .eventually(Effect.exactlyOnce("ledger", dying));
    return new Pair(intact, intact.workload(blind), "observer-failed:ledger");
  }

  private Trial lossy(List<Trait> traits) {
    return Forwarders.trial(trial, traits.toArray(Trait[]::new)).recovery(ofSeconds(4));
  }

  Pair blindAgent() {
    return new Pair(swept(false), swept(true), "sweep-blind:n1/count");
  }

  private Trial swept(boolean isHidden) {
    var server = JavaCommand.of(FileCounter.class).arguments("${port}", "" + isHidden);
    var clients =
        Http.within(ofSeconds(2))
            .connector(http ->
                Client.on("increment", op -> http.post("/").complete(op))
                    .on("read", op -> http.get("/").complete(op)));
    return trial
        .on(ProcessBackend.of(1, server).probe(Question.http("/")))
        .workload(Counters.of(clients).growing().exact())
        .faults(Plan.sweep())
        .time(ofSeconds(120))
        .recovery(ofSeconds(4));
  }

  Pair ineffectiveFault() {
    Trial intact = simulated();
    var backend =
        new ForwardingBackend(intact.backend().orElseThrow()) {
          @Override
          protected Cluster stand(Cluster opened) {
            return new ForwardingCluster(opened) {
              @Override
              public <C> Optional<C> capability(Class<C> kind) {
                return super.capability(kind)
                    .map(real ->
                        kind == Network.class || kind == Processes.class
                            ? inert(kind, real)
                            : real);
              }
            };
          }
        };
    return new Pair(intact, intact.on(backend), "fault-unconfirmed:(pause|partition|kill)");
  }

  /** Returns a capability that answers queries, and silently ignores commands. */
  private static <C> C inert(Class<C> kind, C real) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getReturnType() == Network.Imposed.class) {
            return ((Network) real)
                .impose(Set.of(), new Network.Disturbance.Severed(Network.Cut.REFUSE));
          }
          return method.getReturnType() == void.class ? null : method.invoke(real, arguments);
        };
    return kind.cast(Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, handler));
  }

  /** The clients share one correct counter in the test's JVM. */
  Pair bypassedNodes() {
    var value = new AtomicLong();
    Client.Connector stub =
        node ->
            Client.on("increment", op -> op.ok(value.incrementAndGet()))
                .on("read", op -> op.ok(value.get()));
    Trial intact =
        CounterTrials.cutOff(trial.on(Clusters.simulated("counter-broadcast")))
            .faults(
                Plan.parse(
                    "partition random-halves, once for 2 s; and kill all, once for 1 s after 3 s"));
    return new Pair(intact, intact.workload(Counters.of(stub).growing().exact()), "nodes-bypassed");
  }

  Pair checkerWithoutTime() {
    Trial intact = simulated();
    return new Pair(
        intact, TrialAccess.checkedWithin(intact, Duration.ZERO), "check-gave-up(:.*)?");
  }

  private Trial simulated() {
    return switch (random.nextInt(3)) {
      case 0 -> LockTrials.lease(trial.on(Clusters.simulated("lock-lease")));
      case 1 -> RingTrials.sloppy(trial.on(Clusters.simulated("ring-sloppy")));
      default -> CommitTrials.forgetful(trial.on(Clusters.simulated("2pc-forgetful")));
    };
  }
}
