package dev.ordeal.checkers.vocabulary.internal;

import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Misunderstanding;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Word;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations that a client recorded as {@code ok} although their result looks like a rejection,
 * such as an {@code acquire} that returned 0. Checkers ignore these results, so a violation is
 * certain only if it remains when these operations count as failed.
 *
 * <p>A single result proves nothing, because 0 may be an offset or an exit status. It is therefore
 * compared with the other results of the same function.
 */
public final class Rejections {
  private static final String ACQUIRE = "acquire";

  private final Reading reading;
  private final History history;

  /** The positions of the completions. */
  private final BitSet suspects = new BitSet();

  private Rejections(Reading reading) {
    this.reading = reading;
    this.history = reading.plain();
  }

  /** Finds the suspected rejections of a history. */
  public static Rejections in(Reading reading) {
    var rejections = new Rejections(reading);
    for (String f : reading.vocabulary().functions()) {
      List<Word> words = reading.vocabulary().words(f);
      if (!words.isEmpty() && words.stream().allMatch(Rejections::hasStatus)) {
        rejections.find(words.get(0));
      }
    }
    return rejections;
  }

  /** A lock with fencing tokens may return the token 0 if it is busy, as Hazelcast's does. */
  private static boolean hasStatus(Word word) {
    if (word.isAcknowledged() || word.isKeyed() || !word.f().equals(ACQUIRE)) {
      return word.isAcknowledged();
    }
    Form token = word.answer().rule().read(1L, new Utterance(0, ACQUIRE, null, true, 1L));
    return token.equals(Form.meaning(Map.of("token", 1L)));
  }

  private void find(Word word) {
    var results = new EnumMap<Status, BitSet>(Status.class);
    var echoes = new BitSet();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Type.OK
          && history.process(at) != Op.NEMESIS
          && history.f(at).equals(word.f())) {
        Object result = data(word, at);
        if (result != null && result.equals(data(word, history.partner(at)))) {
          echoes.set(at, Status.of(result) == Status.ZERO);
        } else {
          results.computeIfAbsent(Status.of(result), any -> new BitSet()).set(at);
        }
      }
    }
    boolean isLock = word.f().equals(ACQUIRE) || word.f().equals("release");
    if (!isLock && areOffsets(results)) {
      return;
    }
    Set<Status> rejecting = rejecting(results.keySet(), word.f().equals(ACQUIRE));
    rejecting.stream().filter(results::containsKey).map(results::get).forEach(suspects::or);
    if (rejecting.contains(Status.ZERO)) {
      // Other results do not repeat the input, so a 0 that does is a status too.
      suspects.or(echoes);
    }
  }

  private @Nullable Object data(Word word, int at) {
    Object value = word.inner(history.value(at));
    return value instanceof Map<?, ?> entry && KeyedShapes.isEntry(entry)
        ? entry.get("value")
        : value;
  }

  /** Returns whether the only results are one 0 and then one 1, as at the start of a log. */
  private static boolean areOffsets(Map<Status, BitSet> results) {
    BitSet zeros = results.getOrDefault(Status.ZERO, new BitSet());
    BitSet ones = results.getOrDefault(Status.SUCCESS, new BitSet());
    return results.size() == 2
        && zeros.cardinality() == 1
        && ones.cardinality() == 1
        && zeros.length() < ones.length();
  }

  /** Returns the results that mean rejection, given all results that a function returned. */
  private static Set<Status> rejecting(Set<Status> seen, boolean returnsTokens) {
    if (seen.contains(Status.DATA)) {
      return returnsTokens
          ? EnumSet.of(Status.ERROR, Status.NEGATIVE, Status.ZERO, Status.MINUS_ONE)
          : EnumSet.of(Status.ERROR);
    }
    if (seen.contains(Status.SUCCESS)) {
      return EnumSet.complementOf(EnumSet.of(Status.SUCCESS));
    }
    return seen.contains(Status.ZERO)
        ? EnumSet.of(Status.ERROR, Status.MINUS_ONE)
        : EnumSet.of(Status.ERROR);
  }

  /** Returns whether no result looks like a rejection. */
  public boolean isEmpty() {
    return suspects.isEmpty();
  }

  /** Returns whether a witness contains one of the operations. */
  public boolean areIn(List<Op> witness) {
    return witness.stream().anyMatch(op -> op.index() >= 0 && suspects.get(op.index()));
  }

  /** Returns whether an acquire is among the operations. It cannot be a successful no-op. */
  public boolean includeAcquire() {
    return suspects.stream().anyMatch(at -> history.f(at).equals(ACQUIRE));
  }

  /** Returns the history with these operations failed. */
  public Reading asFailed() {
    var builder = History.builder();
    for (int at = 0; at < history.size(); at++) {
      Op op = history.get(at);
      builder.add(
          suspects.get(at)
              ? new Op(at, op.time(), op.process(), Type.FAIL, op.f(), op.value(), "rejected")
              : op);
    }
    return new Reading(reading.vocabulary(), reading.recorded(), builder.build(), List.of());
  }

  /** Describes the operations, with the first one as an example. There must be at least one. */
  public Misunderstanding description() {
    Op first = reading.recorded().get(suspects.nextSetBit(0));
    int operations = suspects.cardinality();
    String because =
        "p%d's %s is recorded as ok although the system answered %s, which looks like a rejection%s"
            .formatted(
                first.process(),
                first.f(),
                first.value() == null ? "nil" : Notation.value(first.value()),
                operations == 1 ? "" : " (" + operations + " such operations)");
    return new Misunderstanding(
        first.f(),
        operations,
        because,
        "ok means that the operation took effect; if it did not, record it as fail");
  }
}
