package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.formats.internal.syntax.Tape;
import dev.ordeal.history.internal.ArenaWriter;
import java.util.HashSet;
import java.util.Set;

/**
 * Merges a separate key field into the value of an op, because all keys would otherwise be one
 * object. This class is mutable.
 *
 * <p>Some files have the key in the value too. One op cannot show that, since a value may begin
 * with the number of its key by chance. So the key is always merged, and removed again at the end
 * if the whole file repeats it.
 */
public final class KeyedValues {
  /** The functions of Porcupine's key-value logs. */
  public static final Set<String> FUNCTIONS = Set.of("get", "put", "append");

  private final Tape tape;
  private final RecordedOps ops;

  /** For each value that repeats its key: the op in the upper half, and the value's position. */
  private final LongColumn repeating = new LongColumn();

  /** The functions with a completion whose value lacks the key. */
  private final Set<String> bareResults = new HashSet<>();

  private boolean hasBareInput;
  private boolean hasRepeatingInput;

  public KeyedValues(Tape tape, RecordedOps ops) {
    this.tape = tape;
    this.ops = ops;
  }

  /** Writes the value of the op that will be added next. */
  public void pack(RecordedOp op, int key, int value, boolean isInput) {
    ArenaWriter out = ops.values();
    if (tape.isNil(key) || op.f.equals("txn")) {
      tape.pack(value, out);
      return;
    }
    if (isTooDeep(key) || isTooDeep(value)) {
      throw new MalformedHistoryException(
          "a value with its key is nested deeper than " + PlainData.MAX_DEPTH + " collections");
    }
    boolean isMap = FUNCTIONS.contains(op.f);
    if (isMap) {
      out.beginMap(2);
      out.writeKey("key");
    } else {
      out.beginList(2);
    }
    tape.pack(key, out);
    if (isMap) {
      out.writeKey("value");
    }
    if (!tape.isNil(value) && op.process != Clients.NO_CLIENT) {
      classify(op, repeats(op, key, value), isInput);
    }
    tape.pack(value, out);
  }

  private boolean isTooDeep(int at) {
    return tape.kind(at) >= Tape.LIST && tape.depth(at) >= PlainData.MAX_DEPTH;
  }

  private boolean repeats(RecordedOp op, int key, int value) {
    if (tape.kind(value) != Tape.LIST
        || tape.count(value) != 2
        || tape.hash(value + 1) != tape.hash(key)) {
      return false;
    }
    byte second = tape.kind(tape.next(value + 1));
    return !op.f.equals("cas") || second == Tape.LIST || second == Tape.BOOLEAN;
  }

  private void classify(RecordedOp op, boolean repeats, boolean isInput) {
    if (repeats) {
      repeating.add((long) ops.size() << 32 | ops.values().size());
      hasRepeatingInput |= isInput;
    } else if (isInput) {
      hasBareInput |= op.process != Op.NEMESIS;
    } else {
      bareResults.add(op.f);
    }
  }

  /** Removes the merged keys if the values have them anyway. */
  public void finish() {
    for (int i = 0; hasRepeatingInput && !hasBareInput && i < repeating.size(); i++) {
      int at = (int) (repeating.get(i) >>> 32);
      if (ops.type(at) == Op.Type.INVOKE || !bareResults.contains(ops.f(at))) {
        ops.setValue(at, (int) repeating.get(i));
      }
    }
  }
}
