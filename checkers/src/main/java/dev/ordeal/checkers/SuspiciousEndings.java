package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.endings.Excerpts;
import dev.ordeal.checkers.internal.endings.ReturnedValues;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Endings that a client may have got wrong. They change no verdict: but what is recorded as
 * <em>fail</em> though it happened accuses a sound system, and what is recorded as <em>info</em>
 * though it was never sent lets a flawed one go.
 */
public final class SuspiciousEndings {
  /** Fewer may be chance. */
  private static final int ENOUGH = 3;

  /** So many reads meet some of what was written, if anything was. */
  private static final int MANY = 20;

  private SuspiciousEndings() {}

  /** What a reader should look at, a sentence each; mostly nothing. */
  public static List<String> of(History history) {
    return evidence(history).notes();
  }

  /** Returns the notes of {@link #of} with their kinds. */
  public static Evidence evidence(History history) {
    var notes = new ArrayList<String>();
    ReturnedValues.of(history).ifPresent(notes::add);
    var endings = new Endings();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at).completes() && history.process(at) != Op.NEMESIS) {
        endings.add(history, at);
      }
    }
    endings.unfound().ifPresent(notes::add);
    notes.addAll(endings.unknown());
    return new Evidence(Map.of(), Map.of(), List.of(), notes)
        .and(Evidence.noting(Evidence.NoteKind.OBSERVATION, endings.unsent().stream().toList()));
  }

  /** How operations ended, as far as they did. */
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
          .map(
              first ->
                  ("%d of %d operations ended as info but never reached a node, first %s at %s"
                          + " (%s): let them fail, as Outcomes.standard() does, lest they excuse a"
                          + " flaw.")
                      .formatted(
                          unsent,
                          all,
                          first.f(),
                          Excerpts.seconds(first.time()),
                          Excerpts.brief(first.error())));
    }

    /**
     * Whether this is a key without a value: what is read, and what is answered if none is there.
     */
    private static boolean isOfKey(@Nullable Object value) {
      return value instanceof List<?> pair && pair.size() == 2 && pair.get(1) == null;
    }

    Optional<String> unfound() {
      return found > 0 || notFound < MANY
          ? Optional.empty()
          : Optional.of(
              "None of %d reads found a value: look at how the client takes it from the answer."
                  .formatted(notFound));
    }

    /** Functions that prove nothing. */
    List<String> unknown() {
      return unknown.entrySet().stream()
          .filter(of -> of.getValue() >= ENOUGH && !known.contains(of.getKey()))
          .map(
              of ->
                  "All %d %s ended as info, so they prove nothing: look at what the client throws."
                      .formatted(of.getValue(), of.getKey()))
          .toList();
    }
  }
}
