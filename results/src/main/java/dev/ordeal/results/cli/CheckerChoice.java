package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.JepsenEdn;
import dev.ordeal.results.run.Wording;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of the {@code check} command that select and configure the checker. */
final class CheckerChoice {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--model",
      paramLabel = "NAME",
      description = "Check linearizability against this model, such as cas-register.")
  private @Nullable String modelName;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description = "The initial value of a register, in EDN (default: nil).")
  private @Nullable String initial;

  @Option(
      names = "--checker",
      paramLabel = "NAME",
      description = "Use this checker instead of a model.")
  private @Nullable String checkerName;

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description =
          "Check that transactions satisfy this isolation level, such as snapshot-isolation or"
              + " \"PostgreSQL repeatable read\".")
  private @Nullable String isolation;

  @Option(
      names = "--rename",
      paramLabel = "FROM=TO",
      description =
          "Rename the function (operation name) FROM in the history to TO, the name that the model"
              + " expects. May be repeated.")
  private Map<String, String> renamed = Map.of();

  @Option(
      names = "--ignore",
      paramLabel = "FUNCTION",
      split = ",",
      description = "Ignore the operations of this function. May be repeated.")
  private List<String> ignored = List.of();

  /**
   * Returns the checker that the options select.
   *
   * @throws ParameterException if the options select none, or contradict each other
   */
  Checker checker() {
    return Wording.of(renamed, ignored).on(selected());
  }

  private ParameterException wrong(String what) {
    return new ParameterException(Objects.requireNonNull(spec).commandLine(), what);
  }

  private Checker selected() {
    String model = modelName;
    String checker = checkerName;
    String level = isolation;
    if (level != null && model == null && checker == null && initial == null) {
      return Isolation.named(level)
          .map(IsolationCheckers::any)
          .orElseThrow(
              () ->
                  wrong(
                      "unknown isolation level \""
                          + level
                          + "\": choose one of "
                          + Isolation.words()));
    }
    if (checker != null && model == null && initial == null) {
      return Checkers.named(checker)
          .orElseThrow(() -> unknown("checker", checker, Checkers.names()));
    }
    if (model == null || checker != null || level != null) {
      throw wrong(
          "specify exactly one of --model ("
              + join(Models.names())
              + "), --checker ("
              + join(Checkers.names())
              + ") or --isolation ("
              + Isolation.words()
              + ")");
    }
    if (initial == null) {
      return Models.named(model)
          .<Checker>map(Linearizable::of)
          .orElseThrow(() -> unknown("model", model, Models.names()));
    }
    return Models.holding(model, value(initial))
        .<Checker>map(Linearizable::of)
        .orElseThrow(
            () -> wrong("model \"" + model + "\" is unknown or does not accept --initial"));
  }

  private @Nullable Object value(String text) {
    try {
      return JepsenEdn.value(text);
    } catch (MalformedHistoryException e) {
      throw wrong("--initial is not a valid EDN value: " + e.getMessage());
    }
  }

  private RuntimeException unknown(String what, String name, Set<String> known) {
    return wrong("unknown " + what + " \"" + name + "\": choose one of " + join(known));
  }

  private static String join(Set<String> names) {
    return String.join(", ", names);
  }
}
