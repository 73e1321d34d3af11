package dev.ordeal.checkers.internal.endings;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds operations whose outcome a client may have recorded wrongly. The resulting notes do not
 * change the verdict, but such mistakes can: an operation that is recorded as {@code fail} although
 * it took effect makes a correct system look buggy, and one that is recorded as {@code info}
 * although it was never sent can hide a bug.
 */
public final class SuspiciousEndings {
  /** Fewer indeterminate operations than this may be a coincidence. */
  private static final int ENOUGH = 3;

  /** Among this many reads, some should find a value if any was written. */
  private static final int MANY = 20;

  private SuspiciousEndings() {}

  /**
   * Returns warnings about operations whose outcome ({@code fail} or {@code info}) the client may
   * have recorded wrongly, one sentence each. The list is usually empty.
   */
  public static List<String> of(History history) {
    return evidence(history).notes();
  }

  /**
   * Returns the warnings of {@link #of} about wrongly recorded outcomes as evidence for a verdict,
   * in which each warning is a note with a category.
   */
  public static Evidence evidence(History history) {
    var notes = new ArrayList<String>();
    ReturnedValues.of(history).ifPresent(notes::add);
    var endings = new Endings();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at).completes() && Observers.isLoad(history, at)) {
        endings.add(history, at);
      }
    }
    endings.unfound().ifPresent(notes::add);
    notes.addAll(endings.unknown());
    return Evidence.noting(notes)
        .and(Evidence.noting(Evidence.NoteKind.OBSERVATION, endings.unsent().stream().toList()));
  }

  /** Counts the outcomes of the completed operations. */
  private static final class Endings {
    private final Map<String, Integer> unknown = new LinkedHashMap<>();
    private final Set<String> known = new HashSet<>();
    private int all;
    private int found;
    private int notFound;
    private int unsent;
    private @Nullable Op firstUnsent;

    void add(History history, int end) {
      all++;
      if (history.type(end) == Op.Type.OK && isOfKey(history.value(history.partner(end)))) {
        boolean isFound = !isOfKey(history.value(end));
        found += isFound ? 1 : 0;
        notFound += isFound ? 0 : 1;
      } else if (history.type(end) == Op.Type.OK
          && (history.f(end).equalsIgnoreCase("read") || history.f(end).equalsIgnoreCase("get"))) {
        // An imported read may have its result in its invocation too.
        found++;
      }
      if (history.type(end) != Op.Type.INFO) {
        known.add(history.f(end));
        return;
      }
      unknown.merge(history.f(end), 1, Integer::sum);
      if (history.cause(end) == FailureCause.NOT_SENT) {
        unsent++;
        firstUnsent = firstUnsent == null ? history.get(end) : firstUnsent;
      }
    }

    Optional<String> unsent() {
      return Optional.ofNullable(firstUnsent)
          .map(first ->
              ("%d of %d operations are indeterminate (info) although they were never sent,"
                      + " first %s at %s (%s). Record them as fail, as Outcomes.standard() does,"
                      + " or they can hide a bug.")
                  .formatted(
                      unsent,
                      all,
                      first.f(),
                      Notation.moment(first.time()),
                      Excerpts.brief(first.error())));
    }

    /**
     * Returns whether this is {@code [key nil]}: the input of a read, or its result for a missing
     * key.
     */
    private static boolean isOfKey(@Nullable Object value) {
      return value instanceof List<?> pair && pair.size() == 2 && pair.get(1) == null;
    }

    Optional<String> unfound() {
      return found > 0 || notFound < MANY
          ? Optional.empty()
          : Optional.of(
              ("None of %d reads found a value: check how the client extracts the value from the"
                      + " response.")
                  .formatted(notFound));
    }

    /** Returns a note for each function whose operations are all indeterminate. */
    List<String> unknown() {
      return unknown.entrySet().stream()
          .filter(of -> of.getValue() >= ENOUGH && !known.contains(of.getKey()))
          .map(of ->
              ("All %d %s operations are indeterminate (info), so they prove nothing: check"
                      + " which exception the client throws.")
                  .formatted(of.getValue(), of.getKey()))
          .toList();
    }
  }
}
