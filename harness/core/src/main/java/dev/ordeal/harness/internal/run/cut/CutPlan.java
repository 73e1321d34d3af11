package dev.ordeal.harness.internal.run.cut;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.StandardStreams;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.supervision.ClientTimeout;
import dev.ordeal.harness.internal.supervision.Supervision;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The plan that performs a {@link Cut} for each of some subjects, and its nemesis. */
final class CutPlan implements FaultPlan, Nemesis {
  private static final String F = "cut-links";
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int PROGRESS_SECONDS = 5;

  private final Map<String, Set<Link>> subjects;
  private final TrialSettings settings;
  private final WorkLog work;
  private final List<LinkProof> results = new CopyOnWriteArrayList<>();

  CutPlan(Map<String, Set<Link>> subjects, TrialSettings settings, WorkLog work) {
    this.subjects = subjects;
    this.settings = settings;
    this.work = work;
  }

  /** Returns the results of the experiments that have ended. */
  List<LinkProof> results() {
    return List.copyOf(results);
  }

  @Override
  public String text() {
    return "cut " + String.join(", ", subjects.keySet());
  }

  @Override
  public Nemesis nemesis() {
    return this;
  }

  @Override
  public Generator schedule() {
    return Generators.invoke(F).then(Generators.nothing());
  }

  @Override
  public boolean endsTrial() {
    return true;
  }

  @Override
  public Map<String, String> kinds() {
    return Map.of();
  }

  @Override
  public Set<String> fs() {
    return Set.of(F);
  }

  @Override
  public Object invoke(Op op, Cluster cluster) throws InterruptedException {
    for (var subject : subjects.entrySet()) {
      String name = subject.getKey();
      var bench = new RealBench(cluster, name, subject.getValue());
      var cut =
          new Cut(
              work, bench, CpuShare.stretched(Thresholds.SHORTEST_CUT), ClientTimeout.of(cluster));
      try {
        results.add(cut.run(name));
      } catch (InterruptedException interrupt) {
        throw interrupt;
      } catch (Exception failure) {
        results.add(new LinkProof(name, LinkProof.Method.NONE, "a cut failed: " + failure));
      }
    }
    return Map.of();
  }

  @Override
  public void heal(Cluster cluster) {
    cluster.capability(Network.class).ifPresent(Network::heal);
  }

  private final class RealBench implements Cut.Bench {
    private final Cluster cluster;
    private final String subject;
    private final Set<Link> links;
    private final long start = RunClock.nanoTime();
    private long nextLine;

    RealBench(Cluster cluster, String subject, Set<Link> links) {
      this.subject = subject;
      this.cluster = cluster;
      this.links = links;
    }

    /** A refusal fails at once, so work that has another way does not wait for a timeout. */
    @Override
    public Runnable cut() {
      var refusal = new Network.Disturbance.Severed(Network.Cut.REFUSE);
      var imposed = cluster.capability(Network.class).orElseThrow().impose(links, refusal);
      return () -> {
        imposed.lift();
        cluster.capability(Supervision.class).ifPresent(Supervision::restoreNodes);
      };
    }

    @Override
    public long advance() throws Exception {
      long began = RunClock.nanoTime();
      long seconds = TimeUnit.NANOSECONDS.toSeconds(began - start);
      if (seconds >= nextLine && !settings.isQuiet()) {
        StandardStreams.out()
            .printf(
                "%s: cutting %s to see whether it carries the traffic, %d s%n",
                settings.name(), subject, seconds);
        nextLine = seconds + PROGRESS_SECONDS;
      }
      TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
      for (Declaration effect : work.optionalEffects()) {
        try (Client client =
            settings.workload().connector().connect(Roles.serving(cluster).get(0))) {
          work.addResult(effect, work.now(), client.invoke(effect.invocation()));
        }
      }
      return RunClock.nanoTime() - began;
    }
  }
}
