package dev.ordeal.harness;

import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a simulated trial produces the same history from the same seed in another JVM.
 *
 * <pre>{@code
 * Determinism.assertAcrossJvms(
 *     () -> Trial.named("lock").on(backend()).workload(LOCK).faults(Plan.everything()));
 * }</pre>
 *
 * <p>Two runs in one JVM are not enough to prove determinism. The iteration order of {@code
 * Set.of}, {@code Map.of} and their {@code copyOf}, and the hash codes of enums, are fixed within a
 * JVM but differ between JVMs.
 */
public final class Determinism {
  private static final String HINT =
      """
        hint: nodes, clients and generators must not rely on the iteration order of Set.of, Map.of,
          their copyOf, or hash tables of enums or of objects without hashCode. Take time and random
          numbers from the host, and keep no state in static fields.\
      """;

  private Determinism() {}

  /**
   * Builds a trial. The factory is serialized to the second JVM, so a lambda may use static members
   * and serializable local variables, but not {@code this} or an injected trial.
   */
  @FunctionalInterface
  public interface TrialFactory extends Serializable {
    /** Returns a trial on a simulated backend. */
    Trial create();
  }

  /**
   * Runs each trial in this JVM and, with the same seed, in one second JVM, and compares the
   * histories. Both runs are stored. Their verdicts are not asserted.
   *
   * @throws AssertionError if histories differ, with the first differing event of each trial
   * @throws IllegalArgumentException if there is no factory, a factory cannot be serialized, or a
   *     trial is not simulated
   * @throws HarnessFailure if the second JVM fails
   */
  public static void assertAcrossJvms(TrialFactory... factories) {
    if (factories.length == 0) {
      throw new IllegalArgumentException("at least one trial is required");
    }
    var trials = List.of(factories).stream().map(Determinism::simulated).toList();
    List<Path> second = SecondJvm.run(List.of(factories), trials);
    var differences = new ArrayList<String>();
    for (int at = 0; at < trials.size(); at++) {
      var trial = trials.get(at);
      difference(trial, trial.run().directory(), second.get(at)).ifPresent(differences::add);
    }
    if (!differences.isEmpty()) {
      throw new AssertionError(String.join("\n", differences) + "\n" + HINT);
    }
  }

  private static Trial simulated(TrialFactory factory) {
    var trial = factory.create().quiet();
    String backend = trial.requiredBackend().name();
    if (!backend.equals("simulated")) {
      throw new IllegalArgumentException(
          "only simulated trials are deterministic, but %s uses the %s backend"
              .formatted(trial.name(), backend));
    }
    return trial;
  }

  /** A list of experiments has no history of its own, but one for each of its sessions. */
  private static Optional<String> difference(Trial trial, Path first, Path second) {
    List<Path> here = SessionFolders.in(first);
    List<Path> there = SessionFolders.in(second);
    for (int at = 0; at < Math.min(here.size(), there.size()); at++) {
      Optional<String> difference = historyDifference(trial, here.get(at), there.get(at));
      if (difference.isPresent()) {
        return difference;
      }
    }
    if (here.size() != there.size()) {
      return Optional.of(
          "%s is not deterministic: with seed %d, the runs %s and %s have different sessions"
              .formatted(trial.name(), trial.seed(), first, second));
    }
    return here.isEmpty() ? historyDifference(trial, first, second) : Optional.empty();
  }

  private static Optional<String> historyDifference(Trial trial, Path first, Path second) {
    var here = StoredRun.open(first).history();
    var there = StoredRun.open(second).history();
    int common = Math.min(here.size(), there.size());
    int at = 0;
    while (at < common && here.get(at).equals(there.get(at))) {
      at++;
    }
    if (at == here.size() && at == there.size()) {
      return Optional.empty();
    }
    return Optional.of(
        """
        %s is not deterministic: with seed %d, event %d differs between two JVMs
          this JVM:   %s
          second JVM: %s
          runs: %s
                %s\
        """
            .formatted(
                trial.name(), trial.seed(), at, event(here, at), event(there, at), first, second));
  }

  private static String event(History history, int at) {
    return at < history.size() ? Notation.print(history.get(at)) : "(the history has ended)";
  }
}
