package dev.ordeal.history.formats.internal.mapping;

import static java.util.stream.Collectors.joining;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a {@link Meaning} to the fields of a file's records, by the options or else by their
 * names, and finds the value of each meaning in the current record. This class is mutable.
 */
public final class FieldMapping {
  private static final Meaning[] MEANINGS = Meaning.values();
  private static final int MOST_FIELDS = 1_000;
  private static final int SHOWN_FIELDS = 12;

  /** A longer list is a collection, and no tuple of fields. */
  private static final int MOST_ITEMS = 5;

  /** In {@code --field process}, this stands for the name of a record's file. */
  private static final String FILE = "FILE";

  /** A run may have no record with one of these. */
  private static final Set<String> OPTIONAL = Set.of("type", "error", "value", "input", "output");

  /** A name or a path that occurs in the records. */
  final class Field {
    final String name;
    final Meaning[] meanings;

    /** Whether it wins over another field with the same meaning. */
    final boolean isPreferred;

    /** Whether the options leave no doubt that it has no meaning. */
    final boolean isDismissed;

    /** Whether options name its items, and not the whole. */
    final boolean isEnvelope;

    final boolean isOpened;
    boolean isUsed;

    /** Whether it has served as the error of a failure. */
    boolean isReason;

    /** The position of its value in the last record that had it. */
    int at;

    Field(String name) {
      Meaning implied = Meaning.ofField(name);
      this.name = name;
      meanings = meaningsOf(name).toArray(new Meaning[0]);
      isPreferred =
          options.fields().containsValue(name)
              || (implied != null && implied.word().equals(Meaning.letters(name)));
      isDismissed = implied != null || isNamed(name) || known.contains(name);
      isEnvelope = hasNamedItem(name) && !isNamed(name);
      isOpened =
          hasNamedItem(name) || (meanings.length == 0 && !isNamed(name) && !known.contains(name));
    }
  }

  private final ImportOptions options;
  private final Tape tape;

  /** The fields that the format defines, and that have no meaning unless an option gives one. */
  private final Set<String> known;

  private final Map<String, Field> fields = new LinkedHashMap<>();

  /** The fields of the previous record, which the next one usually has in the same order. */
  private final List<Field> previous = new ArrayList<>();

  /** Whether none of them was nested, and no two had the same meaning. */
  private boolean isUnambiguous;

  /** The fields that options name, and that the file must have. */
  private final Set<String> required = new LinkedHashSet<>();

  private final SourceLines lines;
  private final Set<String> named = new LinkedHashSet<>();

  /** The options that apply to one function, or that name several fields or a unit. */
  private final Map<String, Composite> composites = new TreeMap<>();

  private final Set<Meaning> composed = EnumSet.noneOf(Meaning.class);

  private final int[] positions = new int[MEANINGS.length];
  private final @Nullable Field[] sources = new Field[MEANINGS.length];
  private final List<Field> unused = new ArrayList<>();

  public FieldMapping(ImportOptions options, Tape tape, SourceLines lines, Set<String> known) {
    this.known = known;
    this.options = options;
    this.lines = lines;
    this.tape = tape;
    for (var option : options.fields().entrySet()) {
      String meaning = option.getKey();
      String text = option.getValue();
      var composite = Composite.of(text);
      named.addAll(composite.names());
      if (!meaning.contains(".") && !OPTIONAL.contains(meaning)) {
        required.addAll(composite.names());
      }
      if (meaning.contains(".")
          || text.equals(FILE)
          || (!text.isEmpty() && !composite.names().equals(List.of(text)))) {
        composites.put(meaning, composite);
      }
    }
    named.addAll(options.ignoredFields());
  }

  /** Returns whether an option names a field, or one that contains it. */
  public boolean isNamed(String path) {
    return named.stream().anyMatch(one -> path.equals(one) || path.startsWith(one + "."));
  }

  /** Returns whether an option names a field inside this one. */
  public boolean hasNamedItem(String path) {
    return named.stream().anyMatch(one -> one.startsWith(path + "."));
  }

  /** Like {@link #isDeclared}, unless the field has not occurred, and so may be misspelled. */
  boolean isSettled(Meaning meaning) {
    String name = options.fields().get(meaning.word());
    return name != null && (name.isEmpty() || has(meaning));
  }

  /** Returns whether an option says which field has this meaning, or that none has. */
  public boolean isDeclared(Meaning meaning) {
    return composed.contains(meaning) || options.fields().containsKey(meaning.word());
  }

  /** Returns the meanings of a name, without recording that it occurs. */
  public List<Meaning> meaningsOf(String name) {
    var meanings = new ArrayList<Meaning>();
    for (Meaning meaning : MEANINGS) {
      if (!name.isEmpty() && name.equals(options.fields().get(meaning.word()))) {
        meanings.add(meaning);
      }
    }
    boolean isPart =
        composites.entrySet().stream()
            .anyMatch(one -> !one.getKey().contains(".") && one.getValue().names().contains(name));
    Meaning implied =
        isPart || options.ignoredFields().contains(name) ? null : Meaning.ofField(name);
    // The field "value" stays the input if it is declared as the output, and the reverse.
    boolean isFree =
        meanings.isEmpty()
            || (implied == Meaning.VALUE
                && List.of(Meaning.INPUT, Meaning.OUTPUT).containsAll(meanings));
    if (implied != null && isFree && !isDeclared(implied)) {
      meanings.add(implied);
    }
    return meanings;
  }

  /** Makes the map at a position of the tape the current record. */
  public void read(int map) {
    if (!isUnambiguous || tape.count(map) != previous.size() || !readAsPrevious(map)) {
      reread(map);
    }
    composed.clear();
    compose(map, "");
  }

  /** Applies the composite options of a function, or with an empty name the general ones. */
  public void compose(int map, String f) {
    for (int i = 0; i < MEANINGS.length && !composites.isEmpty(); i++) {
      Composite composite = composites.get((f.isEmpty() ? "" : f + ".") + MEANINGS[i].word());
      // The name of a single field may have a comma too.
      if (composite == null || (f.isEmpty() && tape.find(map, composite.text()) != Tape.ABSENT)) {
        continue;
      }
      Object value = composite.value(take(composite.names()));
      positions[i] = value == null ? Tape.ABSENT : tape.size();
      tape.add(value != null && MEANINGS[i] == Meaning.PROCESS ? value.toString() : value);
      if (sources[i] == null && f.isEmpty()) {
        sources[i] = new Field(composite.text());
      }
      composed.add(MEANINGS[i]);
      isUnambiguous = false;
    }
  }

  /** Returns the values of some fields, none of which is the record's {@code value} any longer. */
  private List<@Nullable Object> take(List<String> names) {
    var items = new ArrayList<@Nullable Object>();
    required.addAll(names);
    for (String name : names) {
      Field field = fields.get(name);
      int at = field != null && previous.contains(field) ? field.at : Tape.ABSENT;
      items.add(field == null && name.equals(FILE) ? lines.file() : tape.object(at));
      if (field != null) {
        field.isUsed = true;
      }
      if (at == at(Meaning.VALUE)) {
        positions[Meaning.VALUE.ordinal()] = Tape.ABSENT;
      }
    }
    return items;
  }

  /** Returns whether the current record has a meaning from a composite option. */
  public boolean isComposed(Meaning meaning) {
    return composed.contains(meaning);
  }

  private boolean readAsPrevious(int map) {
    int key = map + 1;
    for (int i = 0; i < previous.size(); i++) {
      Field field = previous.get(i);
      if (!field.name.equals(tape.text(key))
          || (field.isOpened && tape.kind(key + 1) >= Tape.LIST)) {
        return false;
      }
      field.at = key + 1;
      for (Meaning meaning : field.meanings) {
        positions[meaning.ordinal()] = key + 1;
      }
      key = tape.next(key + 1);
    }
    return true;
  }

  private void reread(int map) {
    Arrays.fill(positions, Tape.ABSENT);
    unused.clear();
    previous.clear();
    isUnambiguous = true;
    FieldVisitor.walk(tape, map, "", this::add);
    for (int i = 0; i < positions.length; i++) {
      Field source = sources[i];
      if (positions[i] != Tape.ABSENT && source != null) {
        source.isUsed = true;
      }
    }
  }

  /** Adds a field to the current record, and returns whether its items are fields too. */
  private boolean add(String path, int at) {
    if (fields.size() >= MOST_FIELDS / 2 && !fields.containsKey(path)) {
      if (isInsideUnused(path)) {
        // The keys of this map are data. It still counts as one unused field.
        return false;
      } else if (fields.size() == MOST_FIELDS) {
        throw new MalformedHistoryException(
            "the ops exceed the limit of " + MOST_FIELDS + " different fields");
      }
    }
    Field field = fields.computeIfAbsent(path, Field::new);
    boolean isOpened = field.isOpened && tape.kind(at) >= Tape.LIST;
    previous.add(field);
    field.at = at;
    isUnambiguous &= !isOpened;
    if (isOpened && field.isEnvelope) {
      field.isUsed = true;
      return true;
    }
    for (Meaning meaning : field.meanings) {
      assign(field, meaning);
    }
    if (field.meanings.length == 0 && !field.isDismissed) {
      unused.add(field);
    }
    return isOpened && (tape.kind(at) == Tape.MAP || tape.count(at) <= MOST_ITEMS || isNamed(path));
  }

  private boolean isInsideUnused(String path) {
    Field outer = fields.get(Words.outer(path));
    return outer != null && !outer.isEnvelope && !named.contains(path);
  }

  private void assign(Field field, Meaning meaning) {
    int i = meaning.ordinal();
    Field rival = positions[i] == Tape.ABSENT ? null : sources[i];
    isUnambiguous &= rival == null;
    if (rival == null || wins(field, rival, meaning)) {
      positions[i] = field.at;
      sources[i] = field;
    }
  }

  private boolean wins(Field field, Field rival, Meaning meaning) {
    if (field.isPreferred != rival.isPreferred) {
      return field.isPreferred;
    } else if (tape.isNil(field.at) || tape.isNil(rival.at)) {
      return tape.isNil(rival.at);
    } else if (tape.hash(field.at) == tape.hash(rival.at)) {
      return false;
    }
    throw Unmapped.ambiguous(meaning, rival.name, field.name);
  }

  /** Returns the error for a current record that lacks something. */
  Unmapped missing(String what, String fix) {
    return new Unmapped(
        "an op has %s; its fields are %s. Use %s"
            .formatted(what, names(previous.stream().map(field -> field.name)), fix));
  }

  /** Returns the option that gives a field a meaning. */
  public static String option(Meaning meaning, String name) {
    return "--field " + quoted(meaning.word() + "=" + EdnPrinter.shown(name));
  }

  /** Quotes an argument for a shell if it needs that. */
  public static String quoted(String argument) {
    return argument.matches("[\\w=.,@:/-]+")
        ? argument
        : "'" + argument.replace("'", "'\\''") + "'";
  }

  /** Returns the position of a meaning's value in the current record, or {@link Tape#ABSENT}. */
  public int at(Meaning meaning) {
    return positions[meaning.ordinal()];
  }

  /** Returns whether any record so far had a field with this meaning. */
  public boolean has(Meaning meaning) {
    return sources[meaning.ordinal()] != null;
  }

  /** Returns the name of the last field that had this meaning. */
  public String nameOf(Meaning meaning) {
    Field source = sources[meaning.ordinal()];
    return source == null ? meaning.word() : source.name;
  }

  /** Returns whether the current record is an event as Jepsen writes it, and no option applies. */
  public boolean isPlain() {
    boolean isPlain =
        isUnambiguous
            && unused.isEmpty()
            && options.fields().isEmpty()
            && options.types().isEmpty();
    for (int i = 0; isPlain && i < positions.length; i++) {
      int at = positions[i];
      isPlain =
          switch (MEANINGS[i]) {
            case KEY, VALUE -> true;
            case TYPE, F -> tape.kind(at) == Tape.STRING;
            case PROCESS -> tape.kind(at) == Tape.LONG;
            case TIME, INDEX -> at == Tape.ABSENT || tape.kind(at) == Tape.LONG;
            default -> at == Tape.ABSENT;
          };
    }
    return isPlain;
  }

  List<Field> current() {
    return previous;
  }

  /** Returns the fields of the current record that have no meaning, but might need one. */
  List<Field> unused() {
    return unused;
  }

  /** Rejects an option that names a field which the file should have, but does not. */
  public void requireNamedFields() {
    for (String name : fields.keySet()) {
      Meaning implied = isNamed(name) ? null : Meaning.ofField(name);
      if (implied != null) {
        required.addAll(Composite.of(options.fields().getOrDefault(implied.word(), "")).names());
      }
    }
    required.remove(FILE);
    for (String name : fields.isEmpty() ? named : required) {
      boolean isPart =
          composites.values().stream()
              .anyMatch(one -> one.names().contains(name) && fields.containsKey(one.text()));
      if (!isPart && !fields.containsKey(name)) {
        throw new MalformedHistoryException(
            "an option names the field %s, but %s"
                .formatted(
                    EdnPrinter.shown(name),
                    fields.isEmpty()
                        ? "the ops of this file have no named fields"
                        : "the fields are " + names(fields.keySet().stream())));
      }
    }
  }

  /** Returns the mapping in one line; empty if the file has no named fields. */
  public Optional<String> note() {
    var used = new ArrayList<String>();
    for (Meaning meaning : MEANINGS) {
      for (Field field : fields.values()) {
        if (field.isUsed
            && !field.isEnvelope
            && !meaning.isOwn()
            && List.of(field.meanings).contains(meaning)) {
          String word = meaning.word();
          used.add(word.equals(field.name) ? word : word + "=" + EdnPrinter.shown(field.name));
        }
      }
    }
    composites.forEach((meaning, one) -> used.add(meaning + "=" + EdnPrinter.shown(one.text())));
    String others =
        names(
            fields.values().stream()
                .filter(field -> !field.isUsed && !isInsideUnused(field.name))
                .filter(field -> !known.contains(field.name))
                .map(field -> field.name + (field.isReason ? " (except as an error)" : "")));
    String absent =
        names(
            named.stream()
                .filter(name -> !fields.containsKey(name) && !name.equals(FILE))
                .sorted());
    String rest =
        (others.isEmpty() ? "" : "; unused: " + others)
            + (absent.isEmpty() ? "" : "; absent: " + absent);
    return used.isEmpty()
        ? Optional.empty()
        : Optional.of("fields " + String.join(", ", used) + rest);
  }

  /** Lists names for a message. */
  public static String names(Stream<String> names) {
    List<String> all = names.toList();
    return all.stream().limit(SHOWN_FIELDS).map(EdnPrinter::shown).collect(joining(", "))
        + (all.size() > SHOWN_FIELDS ? " and " + (all.size() - SHOWN_FIELDS) + " more" : "");
  }
}
