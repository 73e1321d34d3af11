package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Phases.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Generates random plans of every kind, deterministically from a seed. */
final class RandomPlans {
  private static final List<String> ODD =
      List.of(
          "",
          " ",
          "a b",
          "or",
          "3",
          "3 s",
          "s",
          "x",
          "say \"no\"",
          "back\\slash",
          "\\d+\n",
          "n1,n2",
          "a,",
          "ключ",
          "it",
          "key=value",
          "[",
          "when",
          "undone",
          "1.5 MB",
          "2 x",
          "?",
          "#1",
          "a|b");

  private final SplittableRandom random;

  RandomPlans(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns a random plan that is nested at most {@code depth} levels deep. */
  Plan plan(int depth) {
    List<Supplier<Plan>> kinds =
        List.of(
            this::cycle,
            () -> new Swizzle(ofNodes(), time(), time(), time(), bound()),
            this::script,
            this::timeline,
            Plan::calm,
            this::sweep,
            () -> Plan.everything().without(fault()).exempting("n2", "n3").withoutFirstStart(),
            () -> Plan.turnover(time()).without(fault()),
            () -> Plan.shifts(time()).without(fault()),
            () -> Plan.dependenciesOf("a" + word()).exempting("db").without(ofConnections()),
            this::cycle,
            () -> new Together(plans(depth)),
            () -> new Sequence(plans(depth)),
            () -> new Phases(phases(depth)),
            () -> Plan.immediately(plan(depth - 1)),
            () -> new Triggered(trigger(), maybe(), plan(depth - 1), random.nextBoolean()));
    return kinds.get(random.nextInt(depth > 0 ? kinds.size() : 11)).get();
  }

  private Sweep sweep() {
    return one(
        List.of(
            Plan.sweep(),
            Plan.sweep().of("n1", "n2").in("shop", "org.h2"),
            Plan.sweep()
                .methods("shop.Orders$Line.add")
                .with(Sweep.Action.DELAY, Sweep.Action.CRASH)));
  }

  private Timeline timeline() {
    var steps = new ArrayList<Timeline.Step>();
    for (int i = random.nextInt(4); i > 0; i--) {
      var links = Shape.of(one(List.of("it|rest", "n1+n2->rest", "n1|n2&n3->n4", "halves")));
      var fault =
          one(
              List.of(
                  fault(),
                  Fault.dropMessages(links, word(), 0.5),
                  Fault.delayMessages(links, word(), Duration.ofMillis(20)),
                  Fault.repeatMessages(links, word(), 0.5),
                  Fault.holdMessages(links, word()),
                  Fault.holdMessages(links, word(), 2)));
      var when = event();
      var delay = when.isPresent() ? maybe() : Duration.ZERO;
      var until = event();
      boolean isReplaced = when.isPresent() && until.isEmpty() && one(List.of(true, false));
      steps.add(new Timeline.Step(maybe(), when, delay, fault, maybe(), until, isReplaced));
    }
    return new Timeline(steps);
  }

  private Optional<Trigger> event() {
    Trigger trigger = one(List.of(trigger(), Trigger.reaches(Targets.named("n1", "n2"), word())));
    return Optional.of(trigger).filter(one -> !(one instanceof Trigger.OnOps));
  }

  private List<Plan> plans(int depth) {
    var plans = new ArrayList<Plan>();
    for (int i = 0; i < 2 + random.nextInt(2); i++) {
      plans.add(plan(depth - 1));
    }
    return plans;
  }

  private List<Phase> phases(int depth) {
    var phases = new ArrayList<Phase>();
    for (int i = 0; i < 1 + random.nextInt(3); i++) {
      phases.add(new Phase(one(List.of("calm", "storm", word())), time(), plan(depth - 1)));
    }
    return phases;
  }

  private Cycle cycle() {
    return new Cycle(choice(), rhythm());
  }

  private Choice choice() {
    return switch (random.nextInt(4)) {
      case 0 -> new Rolling(one(List.of(Fault.kill(Targets.all()), onNamed(), isolation())));
      case 1 -> Mix.of(1 + random.nextInt(9), fault()).or(1 + random.nextInt(9), fault());
      default -> fault();
    };
  }

  private Rhythm rhythm() {
    return switch (random.nextInt(4)) {
      case 0 -> new Rhythm.Poisson(maybe(), time(), time(), bound());
      case 1 -> new Rhythm.Once(maybe(), time());
      case 2 -> new Rhythm.Flapping(steady(), time(), time());
      default -> steady();
    };
  }

  private Rhythm.Steady steady() {
    var lasting = time();
    return new Rhythm.Steady(maybe(), lasting, lasting.plus(time()), bound());
  }

  /** Returns a random duration of any magnitude, not always a round number. */
  private Duration time() {
    long unit = one(List.of(1L, 1_000L, 1_000_000L, 1_000_000_000L, 60_000_000_000L));
    return Duration.ofNanos(Math.max(1_000_000, unit * (1 + random.nextInt(100))) + unit % 7);
  }

  private Duration maybe() {
    return random.nextBoolean() ? Duration.ZERO : time();
  }

  private Duration bound() {
    return random.nextBoolean() ? Plan.FOREVER : time();
  }

  private Fault fault() {
    return switch (random.nextInt(6)) {
      case 0 -> Fault.partition(shape(), one(List.of(Cut.values())));
      case 1 -> one(List.of(slow(), slow().withoutTraffic(), isolation().withoutTraffic()));
      case 2 -> Fault.limitBandwidth(shape(), 1 + random.nextInt(100_000));
      case 3 -> ofNodes();
      case 4 -> Fault.pause(Targets.leader());
      default -> unknown();
    };
  }

  private Fault ofConnections() {
    var link = one(List.of(Shape.link("app-1", "db"), shape()));
    double probability = one(List.of(1.0, 0.25, 0.00001));
    return one(
        List.of(
            Fault.silence(link),
            Fault.silenceRequests(link),
            Fault.loseResponses(link, probability),
            Fault.loseResponsesSilently(link, probability),
            Fault.httpErrorBefore(link, 429, probability),
            Fault.httpErrorAfter(link, 500, probability)));
  }

  private Fault slow() {
    return Fault.slow(shape(), time(), maybe());
  }

  private Shape shape() {
    var pair = Shape.pair("n1", "n5");
    return one(
        List.of(
            Shape.HALVES,
            Shape.ONE_WAY,
            pair,
            Shape.apart("n2"),
            Shape.oneOf(pair, Shape.CLIENTS)));
  }

  private Fault ofNodes() {
    return one(List.of(Fault.kill(Targets.minority()), onNamed(), isolation()));
  }

  private Fault onNamed() {
    return Fault.pause(Targets.named("n1", "n" + (2 + random.nextInt(9))));
  }

  private static Fault isolation() {
    return Fault.partition(Shape.ISOLATE_ONE, Cut.REFUSE);
  }

  /** Returns a custom fault with random names and parameters. */
  private Fault unknown() {
    var aim = new LinkedHashMap<String, String>();
    for (int i = 0; i < random.nextInt(4); i++) {
      aim.put(word(), word());
    }
    var known = one(List.of("kill", "partition"));
    var name = random.nextBoolean() ? known : word();
    var heal = random.nextBoolean() ? "restart" : word();
    if (name.equals("kill")) {
      aim.put("targets", "one");
    }
    return new Fault(name, heal, aim);
  }

  private String word() {
    return random.nextBoolean() ? one(ODD) : "w" + random.nextInt(100);
  }

  private Trigger trigger() {
    return switch (random.nextInt(4)) {
      case 0 -> new Trigger.OnLog(Targets.all(), one(List.of("a.*b", "\\d+ \"x\"", "", "\\[a\\]")));
      case 1 -> new Trigger.OnLog(Targets.named("n1", "n2"), "elected");
      case 2 -> new Trigger.OnLeader(random.nextBoolean());
      default -> new Trigger.OnOps(1 + random.nextInt(3), one(List.of(Op.Type.values())), word());
    };
  }

  private Script script() {
    var steps = new ArrayList<Op>();
    long time = 0;
    for (int i = 0; i < random.nextInt(4); i++) {
      time += random.nextLong(3_000_000_000L);
      var value =
          Map.of(
              "id",
              word(),
              word() + "!",
              random.nextLong(),
              "list",
              List.of(word()),
              "targets",
              "n1");
      steps.add(Op.invoke(one(List.of("kill", "pause", word())), value).withTime(time));
    }
    return new Script(steps);
  }

  private <T> T one(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }
}
