package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Repair;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Sharing;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Creates experiments that have no faults. The first word of a name is its kind and its form. */
public final class Listed {
  private Listed() {}

  /** Returns an experiment of the target {@code app} that can share a check or a restart. */
  public static Experiment sharing(String name, Trait... traits) {
    Experiment one = of("app", name, 0, traits);
    return new Experiment(
        name,
        one.target(),
        one.kind(),
        one.form(),
        one.length(),
        one.repair(),
        Optional.of(new Sharing(one.form(), one.restartsApplication())),
        one.traits());
  }

  /** Returns an experiment that shares nothing but its stack. */
  public static Experiment of(String target, String name, int seconds, Trait... traits) {
    String kind = name.split(" ", -1)[0];
    Repair repair =
        switch (kind) {
          case "kill", "stop" -> Repair.RESTART;
          case "silence" -> Repair.NONE;
          default -> Repair.RESET;
        };
    return new Experiment(
        name,
        target,
        kind,
        kind,
        Duration.ofSeconds(seconds),
        repair,
        Optional.empty(),
        Set.of(traits));
  }
}
