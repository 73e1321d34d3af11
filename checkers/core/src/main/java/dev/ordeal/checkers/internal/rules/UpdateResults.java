package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.VocabularySignatures;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.mapping.Words;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the updates of an imported history that returned data which the checker ignores. */
final class UpdateResults {
  private UpdateResults() {}

  /** Returns a note for each function that has such a result. */
  static List<String> notes(History history, Vocabulary vocabulary) {
    Function<String, Boolean> isIgnored = new VocabularySignatures(vocabulary)::isAcknowledged;
    var isOpen = new HashMap<String, Boolean>();
    var acknowledgements = new HashSet<Object>();
    var notes = new ArrayList<String>();
    long[] output = new long[2];
    long[] input = new long[2];
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) != Op.Type.OK || !isOpen.computeIfAbsent(history.f(at), isIgnored)) {
        continue;
      }
      History.Pair pair = history.pair(at, output);
      if (pair != History.Pair.NONE
          && pair == history.pair(history.partner(at), input)
          && input[1] == output[1]) {
        continue;
      }
      Object result = result(history.value(history.partner(at)), history.value(at));
      if (result != null
          && acknowledgements.add(List.of(history.f(at), result))
          && !isAcknowledgement(result)) {
        isOpen.put(history.f(at), false);
        notes.add(
            "The results of %s, such as %s, were not checked: the model ignores them."
                .formatted(EdnPrinter.shown(history.f(at)), EdnPrinter.shown(result)));
      }
    }
    return notes;
  }

  private static boolean isAcknowledgement(Object result) {
    return result.equals("")
        || (!(result instanceof Number) && Words.Outcome.of(result) == Words.Outcome.SUCCESS);
  }

  /** Returns a result without its key, or null if it only repeats the input. */
  private static @Nullable Object result(@Nullable Object input, @Nullable Object output) {
    if (Objects.equals(input, output)) {
      return null;
    } else if (input instanceof List<?> in
        && output instanceof List<?> out
        && in.size() == 2
        && out.size() == 2
        && Objects.equals(in.get(0), out.get(0))) {
      return out.get(1);
    }
    return output instanceof Map<?, ?> entry && entry.keySet().equals(Set.of("key", "value"))
        ? entry.get("value")
        : output;
  }
}
