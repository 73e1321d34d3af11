package dev.ordeal.history.formats;

import dev.ordeal.history.Op.Type;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the words for the type of an op: the standard ones in any case, and the declared ones. */
final class OpTypes {
  private final Map<String, Type> declared;

  /** The declared words that have a star, the longest first. */
  private final Map<Pattern, Type> patterns = new LinkedHashMap<>();

  OpTypes(Map<String, Type> declared) {
    this.declared = declared;
    declared.keySet().stream()
        .filter(word -> word.contains("*"))
        .sorted(
            Comparator.comparing(String::length)
                .reversed()
                .thenComparing(Comparator.naturalOrder()))
        .forEach(
            word ->
                patterns.put(
                    Pattern.compile(Pattern.quote(word).replace("*", "\\E.*\\Q"), Pattern.DOTALL),
                    declared.get(word)));
  }

  /** Returns the type that an option gives to a value: for this function, or else for any. */
  @Nullable Type declared(Tape tape, int at, String f, boolean isForAny) {
    if (declared.isEmpty()) {
      return null;
    }
    String word = tape.isNil(at) ? "" : String.valueOf(tape.object(at));
    Type type = declared.getOrDefault(f + "." + word, isForAny ? declared.get(word) : null);
    for (var pattern :
        type == null && isForAny && standard(word) == null
            ? patterns.keySet()
            : Set.<Pattern>of()) {
      if (pattern.matcher(f + "." + word).matches() || pattern.matcher(word).matches()) {
        return patterns.get(pattern);
      }
    }
    return type;
  }

  /** Returns the type that a value names, or null. */
  @Nullable Type find(Tape tape, int at, String f) {
    Type type = declared(tape, at, f, true);
    return type == null && tape.kind(at) == Tape.STRING ? standard(tape.text(at)) : type;
  }

  /** Returns the type that a value names, or rejects it. */
  Type of(Tape tape, int at, String f) {
    Type type = find(tape, at, f);
    if (type != null) {
      return type;
    }
    String word = tape.isNil(at) ? "" : RecordedOp.shown(tape.object(at));
    throw new Unmapped(
        ("type %s is unknown: write invoke, ok, fail (no effect) or info (indeterminate), or"
                + " translate it, with --type %s")
            .formatted(word.isBlank() ? "\"\"" : word, FieldMapping.quoted(word + "=TYPE")));
  }

  static @Nullable Type standard(String word) {
    return switch (word) {
      case "invoke" -> Type.INVOKE;
      case "ok" -> Type.OK;
      case "fail" -> Type.FAIL;
      case "info" -> Type.INFO;
      default -> {
        String plain = word.strip().replace(":", "").toLowerCase(Locale.ROOT);
        yield plain.equals(word) ? null : standard(plain);
      }
    };
  }

  boolean hasDeclared() {
    return !declared.isEmpty();
  }
}
