package dev.ordeal.checkers.vocabulary;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects results that a client did not parse. A client that returns {@code "5"} where 5 was
 * written has not read an unwritten value: the mistake is in the client, not in the system.
 */
final class UnparsedResults {
  private static final Set<String> NULL_WORDS =
      Set.of("", "nil", "null", "none", "nothing", "empty", "undefined", "(nil)", "not found");

  private final Vocabulary vocabulary;
  private final History history;

  /** Creates a detector for a history in the canonical form of the vocabulary. */
  UnparsedResults(Vocabulary vocabulary, History history) {
    this.vocabulary = vocabulary;
    this.history = history;
  }

  /** A value that an op of the witness read, and the written values that it may stand for. */
  private record Suspect(Op op, Object found, List<Object> canonical) {}

  /** Returns a problem if a witness read a written value in another type or inside a wrapper. */
  Optional<Misunderstanding> in(List<Op> witness) {
    Map<Object, Suspect> suspects = new LinkedHashMap<>();
    int last = 0;
    for (Op op : witness) {
      if (op.type() == Type.OK && !op.isNemesis() && op.index() >= 0) {
        suspect(suspects, op);
        last = Math.max(last, op.index());
      }
    }
    return unmasked(suspects, last);
  }

  private void suspect(Map<Object, Suspect> suspects, Op op) {
    for (Word word : vocabulary.words(op.f())) {
      for (Object found : word.found(Utterance.at(history, history.partner(op.index())))) {
        if (found != null) {
          suspects.putIfAbsent(found, new Suspect(op, found, canonical(found)));
        }
      }
    }
  }

  /** Returns the values that differ from this one only in their type, or that it wraps. */
  private static List<Object> canonical(Object found) {
    var canonical = new ArrayList<Object>();
    if (found instanceof String text) {
      String plain = text.strip();
      canonical.add(plain);
      if (plain.matches("[-+]?[0-9]{1,18}")) {
        canonical.add(Long.valueOf(plain));
      } else if (plain.equals("true") || plain.equals("false")) {
        canonical.add(Boolean.valueOf(plain));
      }
    } else if (found instanceof Double number && number == Math.rint(number)) {
      canonical.add(number.longValue());
    } else if (found instanceof Map<?, ?> map) {
      map.values().stream().filter(Objects::nonNull).forEach(canonical::add);
    } else if (found instanceof List<?> list) {
      list.stream().filter(Objects::nonNull).forEach(canonical::add);
    } else {
      canonical.add(found.toString());
    }
    canonical.remove(found);
    return canonical;
  }

  /**
   * Searches the written values, first from the witness back to the beginning and then the rest.
   */
  private Optional<Misunderstanding> unmasked(Map<Object, Suspect> suspects, int last) {
    var wanted = new HashSet<>(suspects.keySet());
    suspects.values().forEach(suspect -> wanted.addAll(suspect.canonical()));
    var written = new HashSet<Object>();
    int from = Math.min(last, history.size() - 1);
    for (int i = 0; i < history.size() && !written.containsAll(suspects.keySet()); i++) {
      int at = i <= from ? from - i : i;
      if (history.type(at) == Type.INVOKE && history.process(at) != Op.NEMESIS) {
        written(at).stream().filter(wanted::contains).forEach(written::add);
      }
    }
    return suspects.values().stream()
        .filter(suspect -> !written.contains(suspect.found()))
        .flatMap(suspect -> unmasked(suspect, written).stream())
        .findFirst();
  }

  private List<Object> written(int at) {
    var all = new ArrayList<Object>();
    for (Word word : vocabulary.words(history.f(at))) {
      word.written(Utterance.at(history, at)).stream().filter(Objects::nonNull).forEach(all::add);
    }
    return all;
  }

  private static Optional<Misunderstanding> unmasked(Suspect suspect, Set<Object> written) {
    boolean isNothing =
        suspect.found() instanceof String text
            && NULL_WORDS.contains(text.strip().toLowerCase(Locale.ROOT));
    if (isNothing) {
      return Optional.of(
          misunderstanding(
              suspect,
              null,
              "if this means that there is no value, return null (nil) from the client"));
    }
    return suspect.canonical().stream()
        .filter(written::contains)
        .findFirst()
        .map(canonical -> misunderstanding(suspect, canonical, hint(suspect.found())));
  }

  private static String hint(Object found) {
    if (found instanceof Map || found instanceof List) {
      return "extract the value from the system's response in the client";
    }
    return found instanceof String
        ? "parse the system's text response in the client"
        : "make the client return values of the type that it writes";
  }

  private static Misunderstanding misunderstanding(
      Suspect suspect, @Nullable Object canonical, String hint) {
    Object found = suspect.found();
    String instead =
        canonical == null
            ? "which no client wrote"
            : "but %s %s was written".formatted(kind(canonical), shown(canonical));
    String because =
        "p%d's %s returned %s %s, %s"
            .formatted(
                suspect.op().process(), suspect.op().f(), kind(found), shown(found), instead);
    return new Misunderstanding(suspect.op().f(), 1, because, hint);
  }

  private static String shown(Object value) {
    return value instanceof String text ? "\"" + text + "\"" : Notation.value(value);
  }

  private static String kind(Object value) {
    if (value instanceof String) {
      return "the string";
    }
    if (value instanceof Map) {
      return "the map";
    }
    return value instanceof List ? "the list" : value instanceof Long ? "the number" : "the value";
  }
}
