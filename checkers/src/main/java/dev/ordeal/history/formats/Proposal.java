package dev.ordeal.history.formats;

import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A mapping that is being worked out from a sample, and its options. This class is mutable. */
final class Proposal {
  private static final String PARTS =
      "key|k|value|val|v|op|operation|old|new|expected|err|status|code|message"
          + "|ok|found|client|thread|ms|date";

  /** The records, in which the fields of nested maps have their paths as names. */
  final List<Map<String, Object>> rows = new ArrayList<>();

  final List<String> arguments = new ArrayList<>();
  final Signatures signatures;
  ImportOptions options;

  private final FieldMapping given;
  private final Set<String> envelopes = new HashSet<>();
  private final Map<String, Boolean> partNames = new HashMap<>();
  private final Set<String> names = new LinkedHashSet<>();
  private final Set<String> taken = new HashSet<>();
  private final Map<Meaning, String> chosen = new EnumMap<>(Meaning.class);

  Proposal(Sample sample, ImportOptions options) {
    this.options = options;
    signatures = options.signatures();
    given = new FieldMapping(options, new Tape());
    sample.rows.forEach(row -> findEnvelopes("", row.fields()));
    for (Sample.Row row : sample.rows) {
      var flat = new LinkedHashMap<String, Object>();
      flatten("", row.fields(), flat);
      rows.add(flat);
      names.addAll(flat.keySet());
    }
    options
        .fields()
        .forEach(
            (meaning, name) ->
                chosen.put(
                    Meaning.named(meaning),
                    meaning.contains(".") ? field(Meaning.named(meaning)) : name));
  }

  /**
   * Notes the maps that hold parts of an operation rather than a value, and returns if this does.
   */
  private boolean findEnvelopes(String prefix, Map<?, ?> fields) {
    boolean hasPart = false;
    for (var field : fields.entrySet()) {
      String name = "" + field.getKey();
      if (field.getValue() instanceof Map<?, ?> map
          && !Words.has(name, "value|val|" + Words.ERROR)
          && findEnvelopes(prefix + name + ".", map)) {
        envelopes.add(prefix + name);
        hasPart = true;
      }
      hasPart |=
          partNames.computeIfAbsent(
              name, one -> Meaning.ofField(one) != null || Words.has(one, PARTS));
    }
    return hasPart;
  }

  private void flatten(String prefix, Map<?, ?> fields, Map<String, Object> flat) {
    fields.forEach(
        (key, value) -> {
          String name = prefix + key;
          if (value instanceof Map<?, ?> map && envelopes.contains(name) && !given.isNamed(name)) {
            flatten(name + ".", map, flat);
          } else if (value != null) {
            flat.put(name, value);
          }
        });
  }

  /** Returns the field that has a meaning, or an empty name. */
  String field(Meaning meaning) {
    return chosen.getOrDefault(meaning, "");
  }

  boolean isDeclared(Meaning meaning) {
    return given.isDeclared(meaning);
  }

  boolean isImplied(String name, Meaning meaning) {
    return given.meaningsOf(name).contains(meaning);
  }

  static List<Object> values(String name, List<Map<String, Object>> some) {
    return some.stream().flatMap(row -> Stream.ofNullable(row.get(name))).distinct().toList();
  }

  List<Object> values(String name) {
    return values(name, rows);
  }

  /** Returns the fields that are not chosen, and whose names imply none but these meanings. */
  Stream<String> free(Meaning... implied) {
    return names.stream()
        .filter(
            name ->
                !taken.contains(name)
                    && !given.isNamed(name)
                    && List.of(implied).containsAll(given.meaningsOf(name)));
  }

  /** Returns the only one of some fields that has one of these words, or an empty name. */
  static String only(List<String> fields, String words) {
    var named = fields.stream().filter(name -> Words.has(name, words)).toList();
    return named.size() == 1 ? named.get(0) : "";
  }

  /**
   * Gives a meaning to the only candidate whose name implies it, or else has one of these words.
   */
  String choose(Meaning meaning, Stream<String> supported, String words) {
    if (field(meaning).isEmpty() && !isDeclared(meaning)) {
      List<String> all = supported.toList();
      String implied = only(all.stream().filter(name -> isImplied(name, meaning)).toList(), ".*");
      set(meaning, implied.isEmpty() ? only(all, words) : implied);
    }
    return field(meaning);
  }

  /**
   * Gives a meaning to a field. This needs an option, unless its name alone implies the meaning.
   */
  void set(Meaning meaning, String name) {
    if (!name.isEmpty() && !isDeclared(meaning)) {
      chosen.put(meaning, name);
      taken.addAll(FieldMapping.parts(name));
      if (!names.stream().filter(one -> isImplied(one, meaning)).toList().equals(List.of(name))) {
        declare(meaning.word(), name);
      }
    }
  }

  void declare(String meaning, String fields) {
    if (!options.fields().containsKey(meaning)) {
      options = options.withField(meaning, fields);
      taken.addAll(FieldMapping.parts(fields));
      add("--field", meaning + "=" + fields);
    }
  }

  void translate(String word, Type type) {
    if (!options.types().containsKey(word) && word.indexOf('=') < 0) {
      options = options.withType(word, type);
      add("--type", word + "=" + type.name().toLowerCase(Locale.ROOT));
    }
  }

  void ignore(String name) {
    options = options.ignoringField(name);
    add("--ignore-field", name);
  }

  void add(String option, String value) {
    arguments.add(option + " " + FieldMapping.quoted(value));
  }
}
