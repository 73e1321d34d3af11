package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.internal.FunctionLookup.Kind;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates the ops of a running trial against the formats that its checker expects, so that a
 * mismatch is reported before the trial ends. This class is mutable and not thread-safe.
 */
public final class LiveReader {
  private final List<OperationReader> readers;
  private final Map<Integer, Op> open = new HashMap<>();

  /**
   * Creates a reader that accepts a history if any one of the vocabularies can interpret all of it.
   */
  LiveReader(List<Vocabulary> vocabularies) {
    readers = vocabularies.stream().map(OperationReader::new).toList();
  }

  /**
   * Validates the next op of the running trial. A checker may accept several alternative formats.
   * Returns empty as long as one of them matches all ops so far, and otherwise the first mismatch.
   */
  public Optional<Misunderstanding> hear(Op op) {
    if (op.isNemesis()) {
      return Optional.empty();
    }
    if (op.type() == Type.INVOKE) {
      open.put(op.process(), op);
      for (OperationReader reader : readers) {
        if (isUnknown(reader, op)) {
          reader.unknown(op);
        }
      }
    } else {
      Op invocation = open.remove(op.process());
      if (invocation != null && op.type() != Type.FAIL) {
        for (OperationReader reader : readers) {
          if (!isUnknown(reader, invocation)) {
            hear(reader, invocation, op);
          }
        }
      }
    }
    for (OperationReader reader : readers) {
      if (reader.isContent()) {
        return Optional.empty();
      }
    }
    return Optional.of(readers.get(0).misunderstandings().get(0));
  }

  private static boolean isUnknown(OperationReader reader, Op op) {
    return reader.lookup(op).kind() == Kind.UNKNOWN;
  }

  private static void hear(OperationReader reader, Op invocation, Op completion) {
    boolean seen = completion.type() == Type.OK;
    var operation =
        new Utterance(
            invocation.process(),
            invocation.f(),
            invocation.value(),
            seen,
            seen ? completion.value() : null);
    reader.interpret(reader.lookup(invocation), operation, () -> invocation, () -> completion);
  }
}
