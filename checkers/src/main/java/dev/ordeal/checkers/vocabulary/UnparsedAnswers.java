package dev.ordeal.checkers.vocabulary;

import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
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
final class UnparsedAnswers {
  private static final Set<String> WORDS_FOR_NOTHING =
      Set.of("", "nil", "null", "none", "nothing", "empty", "undefined", "(nil)", "not found");

  private final Vocabulary vocabulary;
  private final History history;

  /** Creates a detector for a history in the canonical form of the vocabulary. */
  UnparsedAnswers(Vocabulary vocabulary, History history) {
    this.vocabulary = vocabulary;
    this.history = history;
  }

  /** A value that an op of the witness read, and the written values that it may stand for. */
  private record Suspect(Op op, Object found, List<Object> meant) {}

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
          suspects.putIfAbsent(found, new Suspect(op, found, meant(found)));
        }
      }
    }
  }

  /** Returns the values that differ from this one only in their type, or that it wraps. */
  private static List<Object> meant(Object found) {
    var meant = new ArrayList<Object>();
    if (found instanceof String text) {
      String plain = text.strip();
      meant.add(plain);
      if (plain.matches("[-+]?[0-9]{1,18}")) {
        meant.add(Long.valueOf(plain));
      } else if (plain.equals("true") || plain.equals("false")) {
        meant.add(Boolean.valueOf(plain));
      }
    } else if (found instanceof Double number && number == Math.rint(number)) {
      meant.add(number.longValue());
    } else if (found instanceof Map<?, ?> map) {
      map.values().stream().filter(Objects::nonNull).forEach(meant::add);
    } else if (found instanceof List<?> list) {
      list.stream().filter(Objects::nonNull).forEach(meant::add);
    } else {
      meant.add(found.toString());
    }
    meant.remove(found);
    return meant;
  }

  /**
   * Searches the written values, first from the witness back to the beginning and then the rest.
   */
  private Optional<Misunderstanding> unmasked(Map<Object, Suspect> suspects, int last) {
    var wanted = new HashSet<>(suspects.keySet());
    suspects.values().forEach(suspect -> wanted.addAll(suspect.meant()));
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
            && WORDS_FOR_NOTHING.contains(text.strip().toLowerCase(Locale.ROOT));
    if (isNothing) {
      return Optional.of(
          told(
              suspect,
              null,
              "if this means that there is no value, return null (nil) from the client"));
    }
    return suspect.meant().stream()
        .filter(written::contains)
        .findFirst()
        .map(meant -> told(suspect, meant, cure(suspect.found())));
  }

  private static String cure(Object found) {
    if (found instanceof Map || found instanceof List) {
      return "extract the value from the system's response in the client";
    }
    return found instanceof String
        ? "parse the system's text response in the client"
        : "make the client return values of the type that it writes";
  }

  private static Misunderstanding told(Suspect suspect, @Nullable Object meant, String cure) {
    Object found = suspect.found();
    String instead =
        meant == null
            ? "which no client wrote"
            : "but %s %s was written".formatted(kind(meant), shown(meant));
    String because =
        "p%d's %s returned %s %s, %s"
            .formatted(
                suspect.op().process(), suspect.op().f(), kind(found), shown(found), instead);
    return new Misunderstanding(suspect.op().f(), 1, because, cure);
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
