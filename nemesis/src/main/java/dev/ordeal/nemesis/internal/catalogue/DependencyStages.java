package dev.ordeal.nemesis.internal.catalogue;

import static java.time.Duration.ofMillis;

import dev.ordeal.checkers.internal.events.RunEvent.Agenda;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.nemesis.Cycle;
import dev.ordeal.nemesis.DependenciesOf;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Rhythm;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.faults.LinkFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults of {@link DependenciesOf}, in stages. Times are in seconds of a one-minute trial; the
 * schedule stretches them to the time that is available.
 *
 * <p>The dependencies themselves are neither killed nor paused. A cache may lose its data in a
 * crash by design, and the application sees the rest of such a fault on its links.
 */
public final class DependencyStages implements StackFaults {
  /**
   * A fault and its time within a stage.
   *
   * @param isAuxiliary whether it only makes another fault more likely to expose a bug
   */
  public record Step(Fault fault, double from, double lasting, boolean isAuxiliary) {
    public Step(Fault fault, double from, double lasting) {
      this(fault, from, lasting, false);
    }

    static Step auxiliary(Fault fault, double from, double lasting) {
      return new Step(fault, from, lasting, true);
    }

    /** A proxy that refuses connections sees no traffic, so an outage needs some just before it. */
    private static Step repeating(Fault fault) {
      double from = fault.inject().equals(LinkFaults.PARTITION.name()) ? REPEAT / 2 : 0;
      return new Step(certain(fault), from, REPEAT - from);
    }

    /** An unconfirmed fault is not retried within its stage, which would delay the other links. */
    private Cycle once(double scale) {
      Duration at = seconds(from * scale);
      return new Cycle(
          fault, new Rhythm.Steady(at, seconds(lasting * scale), Plan.FOREVER, at.plusNanos(1)));
    }
  }

  /** Faults that belong together, and the time until the next stage begins. */
  public record Stage(List<Step> steps, double length) {
    /**
     * Shorter faults could not be confirmed. The trial then ends before the plan, and reports it.
     */
    private static final double LEAST_SCALE = 0.25;

    /** Returns the factor by which these stages must be stretched to fill a time. */
    public static double scale(List<Stage> stages, long nanos) {
      return nanos / 1e9 / stages.stream().mapToDouble(Stage::length).sum();
    }

    /** Returns a stage that repeats link faults, which then affect every request. */
    public static Stage repeating(List<Fault> faults) {
      return new Stage(faults.stream().map(Step::repeating).toList(), REPEAT);
    }

    /** Returns this stage with its times multiplied by a factor. */
    public PlanRound round(double factor) {
      double scale = Math.max(LEAST_SCALE, factor);
      var cycles = steps.stream().map(step -> step.once(scale)).toList();
      return new PlanRound(cycles, Duration.ZERO, seconds(length * scale));
    }
  }

  private static final double REPEAT = 2;

  /** Two replicas are enough for a job to move from one to the other, and restarts are costly. */
  private static final int VICTIMS = 2;

  /** Low enough that the earlier statements of a transaction usually get their responses. */
  private static final double STATEMENT_LOSS = 0.1;

  private static final double REQUEST_LOSS = 0.3;
  private static final double EACH_STATUS = 0.15;
  private static final int SILENCES = 4;
  private static final double ALL_SILENCES = 10;
  private static final double LEAST_SILENCE = 0.3;
  private static final double STANDSTILL = 4.3;

  private final Member app;
  private final List<String> victims;
  private final List<Member> dependencies;
  private final List<Stage> opening;
  private final List<Stage> crashes;
  private final List<Stage> middle;
  private final List<Stage> closing;

  /**
   * Derives the stages.
   *
   * @param allows whether the plan may inject a fault
   */
  DependencyStages(
      Member app, List<String> replicas, List<Member> dependencies, Predicate<Fault> allows) {
    this.app = app;
    this.victims = replicas.subList(0, Math.min(VICTIMS, replicas.size()));
    this.dependencies = dependencies;
    this.opening = kept(List.of(errorsAndLatency()), allows);
    this.crashes = app.isExempt() ? List.of() : crashes(allows);
    var stages = new ArrayList<>(List.of(lostResponses()));
    dependencies.forEach(dependency -> stages.add(outage(dependency)));
    stages.add(standstills(allows));
    this.middle = kept(stages, allows);
    this.closing = kept(List.of(silences(allows)), allows);
  }

  /** Returns the stages before the crashes. They also let the service warm up. */
  public List<Stage> opening() {
    return opening;
  }

  /** Returns the stages that end in a restart, the most valuable first. */
  public List<Stage> crashes() {
    return crashes;
  }

  /** Returns the stages after the crashes. */
  public List<Stage> middle() {
    return middle;
  }

  /** Returns the stages after which no restart may follow, because it would free a hung pool. */
  public List<Stage> closing() {
    return closing;
  }

  /** Returns the stages that run however little time there is. */
  private Stream<Stage> required() {
    return Stream.of(opening, crashes.subList(0, Math.min(1, crashes.size())), middle, closing)
        .flatMap(List::stream);
  }

  @Override
  public List<Fault> faults() {
    return faults(Stream.concat(required(), crashes.stream()), any -> true);
  }

  /** Returns the event with which the plan announces its faults. */
  public Agenda agenda(List<String> exempt, boolean mayOverrun) {
    var required = faults(required(), any -> true).stream().map(Fault::words).toList();
    var auxiliary = faults(Stream.concat(required(), crashes.stream()), Step::isAuxiliary);
    var words = auxiliary.stream().map(Fault::words).toList();
    return new Agenda(false, app.name(), required, words, exempt, mayOverrun);
  }

  public static List<Fault> faults(Stream<Stage> stages, Predicate<Step> isWanted) {
    return stages
        .flatMap(stage -> stage.steps().stream())
        .filter(isWanted)
        .map(Step::fault)
        .distinct()
        .toList();
  }

  private static List<Stage> kept(List<Stage> stages, Predicate<Fault> allows) {
    return stages.stream()
        .map(
            stage ->
                new Stage(
                    stage.steps().stream().filter(step -> allows.test(step.fault())).toList(),
                    stage.length()))
        .filter(stage -> !stage.steps().isEmpty())
        .toList();
  }

  private Shape link(Member dependency) {
    return Shape.link(app.name(), dependency.name());
  }

  /**
   * HTTP dependencies fail, while latency to the others widens the races between replicas. Those
   * also lose responses already, because a slow restart shortens the later stage for that.
   */
  private Stage errorsAndLatency() {
    var steps = new ArrayList<Step>();
    for (Member dependency : dependencies) {
      Shape link = link(dependency);
      if (dependency.isHttp()) {
        steps.addAll(httpErrors(link, 1, 4.5));
      } else {
        steps.add(new Step(Fault.loseResponses(link, STATEMENT_LOSS), 1, 4.5));
        steps.add(Step.auxiliary(Fault.slow(link, ofMillis(20)), 4, 1.5));
      }
    }
    return new Stage(steps, 6);
  }

  boolean hasHttp() {
    return dependencies.stream().anyMatch(Member::isHttp);
  }

  private static List<Step> httpErrors(Shape link, double from, double lasting) {
    return httpErrors(link).stream().map(fault -> new Step(fault, from, lasting)).toList();
  }

  /** Returns the errors of an HTTP dependency, before and after it has processed a request. */
  public static List<Fault> httpErrors(Shape link) {
    return List.of(
        Fault.httpErrorBefore(link, 429, EACH_STATUS),
        Fault.httpErrorBefore(link, 503, EACH_STATUS),
        Fault.httpErrorAfter(link, 500, EACH_STATUS),
        Fault.httpErrorAfter(link, 503, EACH_STATUS));
  }

  /**
   * Each victim is killed while its requests pile up at one dependency, a different one for each. A
   * dependency that accepts nothing exposes a step that was never taken. One that responds late
   * exposes a step that was taken, but not recorded.
   */
  private List<Stage> crashes(Predicate<Fault> allows) {
    var killed = victims.stream().filter(node -> allows.test(kill(node))).toList();
    var stores = dependencies.stream().filter(one -> !one.isHttp()).toList();
    var apis = dependencies.stream().filter(Member::isHttp).toList();
    var order = Stream.of(stores, apis, stores).flatMap(List::stream).toList();
    var stages = new ArrayList<Stage>();
    for (int next = 0; !killed.isEmpty() && next < order.size(); ) {
      var steps = new ArrayList<Step>();
      for (int i = 0; i < killed.size(); i++, next++) {
        String victim = killed.get(i);
        String dependency = order.get(next % order.size()).name();
        Fault delay =
            next < stores.size()
                ? Fault.partition(Shape.link(victim, dependency))
                : Fault.slow(Shape.pair(victim, dependency), ofMillis(300));
        // Staggered, so that the second victim still produces work for the first.
        steps.add(Step.auxiliary(delay, 0.3 + 0.5 * i, 1.9 - 0.5 * i));
        steps.add(new Step(kill(victim), 1.6, 0.9));
      }
      stages.add(new Stage(steps, 2.5));
    }
    return kept(stages, allows);
  }

  private static Fault kill(String node) {
    return Fault.kill(Targets.named(node));
  }

  /** The HTTP errors recur, because the restarts have revived any thread that they had ended. */
  private Stage lostResponses() {
    var steps = new ArrayList<Step>();
    for (Member dependency : dependencies) {
      double probability = dependency.isHttp() ? REQUEST_LOSS : STATEMENT_LOSS;
      steps.add(new Step(Fault.loseResponses(link(dependency), probability), 1.5, 6));
    }
    dependencies.stream()
        .filter(Member::isHttp)
        .forEach(api -> steps.addAll(httpErrors(link(api), 4.5, 3)));
    return new Stage(steps, 8);
  }

  private Stage outage(Member dependency) {
    return new Stage(List.of(new Step(Fault.partition(link(dependency), Cut.REFUSE), 0.3, 1.5)), 2);
  }

  /**
   * The second victim stops as the first resumes. By then it has taken over the leases of the
   * first, whereas after a gap either of them might hold those.
   */
  private Stage standstills(Predicate<Fault> allows) {
    var steps = new ArrayList<Step>();
    for (int i = 0; i < victims.size(); i++) {
      steps.addAll(standstill(victims.get(i), 1.5 + STANDSTILL * i, allows));
    }
    return new Stage(steps, 6.0 * victims.size());
  }

  /**
   * A replica stops for longer than a lease. Latency first prolongs its jobs, so that it stops in
   * the middle of one. If it cannot be paused, its links stall instead.
   */
  private List<Step> standstill(String victim, double from, Predicate<Fault> allows) {
    Fault pause = Fault.pause(Targets.named(victim));
    boolean pauses = !app.isExempt() && allows.test(pause);
    var steps = new ArrayList<Step>();
    for (Member dependency : dependencies) {
      String name = dependency.name();
      steps.add(
          pauses
              ? Step.auxiliary(
                  Fault.slow(Shape.pair(app.name(), name), ofMillis(50)), from - 1.3, 1.5)
              : new Step(
                  Fault.slow(Shape.pair(victim, name), Duration.ofSeconds(30)), from, STANDSTILL));
    }
    if (pauses) {
      steps.add(new Step(pause, from, STANDSTILL));
    }
    return steps;
  }

  /**
   * One link at a time, because a thread that waits on one link does not use the others. HTTP comes
   * first, because its idle connections soon expire, and would do so during such a wait. Each link
   * is silenced repeatedly, because a pool validates its idle connections, so only the busy ones
   * hang.
   */
  private Stage silences(Predicate<Fault> allows) {
    var silenced =
        dependencies.stream()
            .filter(one -> allows.test(silence(one)))
            .sorted(Comparator.comparing(one -> !one.isHttp()))
            .toList();
    int shares = silenced.stream().mapToInt(DependencyStages::shareOfSilence).sum();
    var steps = new ArrayList<Step>();
    double from = 1;
    for (Member dependency : silenced) {
      double period =
          Math.max(LEAST_SILENCE, ALL_SILENCES / SILENCES / shares) * shareOfSilence(dependency);
      for (int i = 0; i < SILENCES; i++, from += period) {
        steps.add(new Step(silence(dependency), from, 0.8 * period));
      }
    }
    return new Stage(steps, from);
  }

  /**
   * With default settings, HTTP/2 clients give up on a request, but never on its connection. Any
   * link may carry HTTP/2, declared or not. Other protocols lose whole connections to this fault.
   */
  private Fault silence(Member dependency) {
    return Fault.silenceRequests(link(dependency));
  }

  /** An HTTP client replaces a connection at once, whereas other pools need time to refill. */
  private static int shareOfSilence(Member dependency) {
    return dependency.isHttp() ? 1 : 2;
  }

  /** Returns a fault that affects every request, if it has a probability. */
  public static Fault certain(Fault fault) {
    var aim = new LinkedHashMap<>(fault.aim());
    aim.replace("probability", "1.0");
    return new Fault(fault.inject(), fault.heal(), aim);
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }
}
