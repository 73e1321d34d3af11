package dev.ordeal.history.formats.internal.advice;

import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options that {@link Advice} proposes, and its open questions. This class is mutable. */
final class Proposal {
  static final int MOST_LINES = 24;

  private final List<String> free;
  private final Map<String, String> chosen;
  private final StringJoiner options = new StringJoiner(" ");
  private final List<String> questions = new ArrayList<>();

  /** Starts with the fields that no option names, and the field of each meaning that one does. */
  Proposal(List<String> free, Map<String, String> given) {
    this.free = new ArrayList<>(free);
    chosen = new HashMap<>(given);
  }

  /** Returns the fields that have no meaning yet. */
  List<String> free() {
    return free;
  }

  /** Returns the field that has a meaning, or an empty name. */
  String field(Meaning meaning) {
    return fieldOr(meaning.word(), "");
  }

  String fieldOr(String meaning, String otherwise) {
    return chosen.getOrDefault(meaning, otherwise);
  }

  /** Returns the first field that is the only one with some of these words, or an empty name. */
  static String only(List<String> fields, String... words) {
    return Stream.of(words)
        .map(some -> fields.stream().filter(name -> Words.has(name, some)).toList())
        .filter(named -> named.size() == 1)
        .map(named -> named.get(0))
        .findFirst()
        .orElse("");
  }

  /** Chooses the only supported field, or the one that its name prefers. Otherwise lists them. */
  void choose(Meaning meaning, Predicate<String> isSupported, String... words) {
    var all =
        free.stream()
            .filter(name -> !chosen.containsKey(meaning.word()) && isSupported.test(name))
            .toList();
    all.stream()
        .filter(name -> Meaning.ofField(name) == meaning)
        .forEach(name -> set(meaning.word(), name));
    set(meaning.word(), all.size() == 1 ? all.get(0) : only(all, words));
    if (!chosen.containsKey(meaning.word()) && !all.isEmpty()) {
      var choices = all.stream().map(name -> FieldMapping.option(meaning, name));
      questions.add(choices.collect(Collectors.joining(" or ")));
    }
  }

  /** Gives a meaning to some fields. That needs an option, unless a name alone implies it. */
  void set(String meaning, String name) {
    Meaning implied = Meaning.ofField(name);
    if (!name.isEmpty() && chosen.putIfAbsent(meaning, name) == null) {
      free.remove(name);
      if (implied == null
          || !implied.word().equals(meaning)
          || free.stream().anyMatch(one -> Meaning.ofField(one) == implied)) {
        options.add("--field " + FieldMapping.quoted(meaning + "=" + name));
      }
    }
  }

  void rename(String f, String known) {
    options.add("--rename " + FieldMapping.quoted(f + "=" + known));
  }

  void ask(String question) {
    questions.add(question);
  }

  String text() {
    return section(
            "The records support these options. Check that they match what the fields mean",
            Stream.of(options.toString()))
        + section(
            "The records do not decide", questions.stream().distinct().map(one -> "- " + one));
  }

  /** Returns lines under a title, or an empty text if there are none. */
  static String section(String title, Stream<String> lines) {
    String text = lines.limit(MOST_LINES).collect(Collectors.joining("\n  "));
    return text.isEmpty() ? "" : "\n" + title + ":\n  " + text;
  }
}
