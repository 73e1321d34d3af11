package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the words for the type of an op: the standard ones in any case, and the declared ones. */
record OpTypes(Map<String, Type> declared) {

  /** Returns the type that a value names, or null. */
  @Nullable Type find(Tape tape, int at) {
    if (!declared.isEmpty() && tape.kind(at) < Tape.LIST) {
      Type type = declared.get(tape.isNil(at) ? "" : String.valueOf(tape.object(at)));
      if (type != null) {
        return type;
      }
    }
    if (tape.kind(at) != Tape.STRING) {
      return null;
    }
    Type exact = standard(tape.text(at));
    return exact != null
        ? exact
        : standard(tape.text(at).strip().replace(":", "").toLowerCase(Locale.ROOT));
  }

  /** Returns the type that a value names, or rejects it. */
  Type of(Tape tape, int at) {
    Type type = find(tape, at);
    if (type != null) {
      return type;
    }
    String word = tape.isNil(at) ? "" : RecordedOp.shown(tape.object(at));
    throw new MalformedHistoryException(
        ("type %s is unknown: write invoke, ok, fail (no effect) or info (indeterminate), or"
                + " translate it, with --type %s")
            .formatted(word.isBlank() ? "\"\"" : word, FieldMapping.quoted(word + "=TYPE")));
  }

  private static @Nullable Type standard(String word) {
    return switch (word) {
      case "invoke" -> Type.INVOKE;
      case "ok" -> Type.OK;
      case "fail" -> Type.FAIL;
      case "info" -> Type.INFO;
      default -> null;
    };
  }
}
