package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.SentBy;
import dev.ordeal.history.Op;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The actions behind an offending item of an invariant, such as the requests that competed for a
 * unique key.
 */
record Contenders(String relation, List<Action> actions) {
  private static final int SHOWN = 4;

  /** Finds the actions that sent the item's values, or else those whose ids it contains. */
  static Contenders of(ActionHistory run, Op result, @Nullable Object item) {
    String shown = ObservedIds.excerpt(Collections.singletonList(item));
    var requests = SentBy.requests(result, item);
    var senders =
        run.actions().stream()
            .filter(one ->
                one.outcome() != Op.Type.FAIL
                    && requests.contains(Arrays.asList(one.kind(), one.invocation().value())))
            .toList();
    if (senders.stream().map(Action::id).distinct().count() > 1) {
      return new Contenders(
          "competed for " + shown,
          senders.subList(Math.max(0, senders.size() - SHOWN), senders.size()));
    }
    var named =
        ObservedIds.numbersIn(item)
            .distinct()
            .flatMap(id -> Stream.ofNullable(run.action(id)))
            .limit(SHOWN);
    return new Contenders("are named in " + shown, named.toList());
  }

  Stream<Op> ops() {
    return actions.stream().flatMap(Action::ops);
  }

  /** Returns a further sentence if several actions competed, and otherwise nothing. */
  String text() {
    return actions.size() < 2
        ? ""
        : ". These requests %s: %s"
            .formatted(
                relation, actions.stream().map(Action::title).collect(Collectors.joining(", ")));
  }
}
