package dev.ordeal.checkers.internal.facts;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.List;
import java.util.Map;

/**
 * The nodes whose clients got no response after the final heal, and sent nothing during those calls
 * either. The calls hung inside the client.
 */
public record UnsentCalls(List<String> nodes) {
  private static final String KEY = "unsent-calls";

  /** Returns those of a run. Runs of earlier releases have none. */
  public static UnsentCalls in(RecordedFacts recorded) {
    return new UnsentCalls(
        PlainFields.lenient(recorded.measurements())
            .maybeObject(KEY)
            .map(fields -> fields.texts("nodes"))
            .orElse(List.of()));
  }

  /** Returns the recorded facts with these nodes, if there are any. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    return nodes.isEmpty() ? recorded : recorded.with(KEY, Map.of("nodes", nodes));
  }

  /**
   * Selects the calls that ended after the final heal, if all of them timed out or are pending.
   *
   * @param calls all calls to one node
   */
  public static Requests unanswered(Requests calls, int finalHeal) {
    History history = calls.history();
    Requests last = calls.where(at -> history.partner(at) < 0 || history.partner(at) > finalHeal);
    boolean areUnanswered =
        last.completions().allMatch(at -> history.cause(at) == FailureCause.NO_RESPONSE);
    return last.where(_ -> areUnanswered);
  }
}
