package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.mapping.Words.Outcome;
import dev.ordeal.history.formats.internal.syntax.Tape;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the values of one unused field look like in the ops of clients. This class is mutable. */
final class FieldProfile {
  /** Whether values repeat is decided by this many operations. */
  private static final int SAMPLE = 10_000;

  /** With this many different values and no repeated one, a field identifies operations. */
  private static final int MANY = 20;

  private static final String CODE = "caller|line(no)?|func(tion)?|method|class|msg|message|text";

  final String name;
  final boolean isDescriptive;
  private final boolean isIdentifying;

  /**
   * If the field names a place: for each record, its row in the upper half, and its value's hash.
   */
  private final @Nullable LongColumn places;

  private boolean variesInProcess;
  private boolean variesInFunction;
  private final Map<String, Long> firsts = new HashMap<>();

  /** Whether each client may count its own operations in it. */
  private final boolean isCounter;

  private final boolean isLevel;
  private final boolean isError;
  private final boolean isStatus;

  /** Whether it says that an operation failed which counts as successful. */
  boolean reportsFailure;

  private final Set<Long> words = new HashSet<>();

  /** The functions whose invocations have this field. */
  final Set<String> inputs = new HashSet<>();

  /** The functions whose successful completions have a value that the invocation lacks. */
  final Set<String> outputs = new HashSet<>();

  private final Set<Long> sample = new HashSet<>();
  private final ByProcess invoked = new ByProcess(0);
  private final ByProcess lastTimes = new ByProcess(Long.MIN_VALUE);
  private long first;
  private double latest = Double.NEGATIVE_INFINITY;
  private int booleans;
  private int trueOrFalse;
  private boolean repeats;
  private boolean goesBack;
  private boolean goesBackInProcess;
  int count;
  boolean varies;
  boolean changesInOperation;
  boolean isScalar = true;

  /** Whether only failed and indeterminate operations have it, which it cannot make successes. */
  boolean isOfFailures = true;

  boolean isTime = true;
  boolean isDate = true;

  FieldProfile(String name) {
    this.name = name;
    isError = Words.has(name, Words.ERROR);
    isStatus = Words.has(name, Words.STATUS + "|granted|acquired|applied|swapped|committed");
    isDescriptive = !isError && Words.isDescriptive(name);
    places = isDescriptive && Words.has(name, Words.PLACE) ? new LongColumn() : null;
    isLevel = Words.has(name, "level");
    isCounter = Words.has(name, "seq|sequence");
    isIdentifying = isCounter || Words.has(name, "id|uuid|row|line|column|unnamed");
  }

  /**
   * Records a value that is not nil.
   *
   * @param isWhole whether the record has no separate invocation
   * @param isTyped whether it has a type. If not, only the lack of an error makes it a success
   */
  void add(Tape tape, int at, RecordedOp op, int row, boolean isWhole, boolean isTyped) {
    long hash = tape.hash(at);
    first = count++ == 0 ? hash : first;
    varies |= hash != first;
    isScalar &= tape.kind(at) < Tape.LIST;
    isOfFailures &= op.type == Type.FAIL || op.type == Type.INFO;
    if (!isTyped && op.type == Type.OK && isLevel) {
      reportsFailure |= words.size() < 2 && words.add(hash) && words.size() > 1;
    }
    if (places != null) {
      places.add((long) row << 32 | hash >>> 32);
      long before = invoked.put(op.process, hash);
      variesInProcess |= before != 0 && before != hash;
    }
    if (isDescriptive) {
      return;
    }
    boolean isWord =
        isError
            || isStatus
            || (tape.kind(at) == Tape.STRING && !isIdentifying && words.size() < SAMPLE / 10);
    if (op.type == Type.OK
        && isWord
        && !reportsFailure
        && (words.size() >= SAMPLE || words.add(hash))) {
      Object value = tape.object(at);
      reportsFailure =
          isError
              ? Outcomes.isError(value)
              : Outcome.isNegative(value)
                  && (isStatus
                      || value instanceof String text
                          && text.chars().noneMatch(Character::isDigit));
    }
    boolean isInvocation = op.type == Type.INVOKE;
    long before = invoked.put(op.process, isInvocation ? hash : 0);
    if (isInvocation || isWhole) {
      inputs.add(op.f);
      variesInFunction |= firsts.computeIfAbsent(op.f, any -> hash) != hash;
      repeats |= sample.size() < SAMPLE && !sample.add(isCounter ? hash + op.process : hash);
    }
    changesInOperation |= !isInvocation && before != 0 && before != hash;
    if (op.type == Type.OK && before != hash) {
      outputs.add(op.f);
      if (tape.kind(at) == Tape.BOOLEAN) {
        booleans |= 1 << (int) tape.number(at);
        trueOrFalse++;
      }
    }
    if (isTime) {
      addTime(tape.kind(at) < Tape.LIST ? tape.object(at) : "", op.process);
    }
  }

  private void addTime(@Nullable Object value, int process) {
    Number time = Timestamps.of(value);
    if (time == null) {
      isTime = false;
      isDate = false;
      return;
    }
    isDate &= value instanceof String text && text.indexOf(':') > 0;
    double now = time.doubleValue();
    goesBack |= now < latest;
    latest = Math.max(latest, now);
    long before = lastTimes.put(process, Double.doubleToLongBits(now));
    goesBackInProcess |= before != Long.MIN_VALUE && now < Double.longBitsToDouble(before);
  }

  /** Returns whether these look like times that contradict the order of the lines. */
  boolean contradictsLines() {
    return isTime && goesBack && (isDate || (changesInOperation && !goesBackInProcess));
  }

  /** Returns whether each operation has a value of its own, which only identifies it. */
  boolean isId() {
    return !repeats && sample.size() > 1 && (isIdentifying || sample.size() >= MANY);
  }

  /** Returns whether this is a source location or a message that is constant per function. */
  boolean followsFunction() {
    return !variesInFunction && !isStatus && count >= MANY && Words.has(Words.last(name), CODE);
  }

  /** Returns whether the values could name the objects that the operations work on. */
  boolean couldBeKey() {
    return isScalar
        && !isDate
        && !changesInOperation
        && !followsFunction()
        && sample.size() > 1
        && !isId();
  }

  /**
   * Returns whether a boolean tells successful completions apart.
   *
   * @param successes the number of such completions of the {@link #outputs}
   */
  boolean couldBeOutcome(long successes) {
    return booleans == 3 || (booleans != 0 && trueOrFalse < successes);
  }

  /** Returns whether it names a place, and does not merely say where each client is connected. */
  boolean couldBeKeyDespiteName() {
    return places != null
        && varies
        && isScalar
        && (variesInProcess || !name.matches("(?i)" + Words.PLACE));
  }

  /**
   * Returns a hash of the value for each invocation of a history, given the position of each row.
   */
  int[] byInvocation(History history, int[] positions) {
    int[] hashes = new int[history.size()];
    for (int i = 0; places != null && i < places.size(); i++) {
      int at = positions[(int) (places.get(i) >>> 32)];
      hashes[history.type(at) == Type.INVOKE ? at : history.partner(at)] = (int) places.get(i);
    }
    return hashes;
  }
}
