package dev.ordeal.runner.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.results.run.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/**
 * The rules for a generated application. Its trial is repeated with the lines that each
 * inconclusive verdict suggests, until it is decided.
 *
 * <ul>
 *   <li>Damage is never valid, unless the user has declared the damaged rows.
 *   <li>A correct application is never invalid, and is valid in the end.
 * </ul>
 */
final class ApplicationConformance {
  private ApplicationConformance() {}

  /** Checks an application, and returns its last trial's outcome with the lines that it needed. */
  static String check(Blueprint plan, Path store) throws IOException {
    var trial = new GeneratedTrial(plan, Set.of());
    while (true) {
      try (var stack = new GeneratedStack(plan)) {
        Run run = trial.run(stack, store);
        String context = "%s with %s%n%s".formatted(plan, trial.lines(), run.text());
        boolean isDamaged = stack.opened().stream().anyMatch(OrderApp::isDamaged);
        if (!isDamaged) {
          assertThat(run.outcome()).as(context).isNotEqualTo(Outcome.INVALID);
        } else if (!isDeclared(stack, trial)) {
          assertThat(run.outcome()).as(context).isNotEqualTo(Outcome.VALID);
        }
        GeneratedTrial advised = trial.advisedBy(run);
        if (run.outcome() != Outcome.INCONCLUSIVE || advised.equals(trial)) {
          assertThat(isDamaged || run.outcome() == Outcome.VALID).as(context).isTrue();
          return run.outcome() + " with " + trial.lines();
        }
        trial = advised;
      }
    }
  }

  private static boolean isDeclared(GeneratedStack stack, GeneratedTrial trial) {
    var rows = stack.opened().stream().flatMap(app -> app.foreignDamage().stream()).toList();
    return !rows.isEmpty() && rows.stream().allMatch(trial::declares);
  }
}
