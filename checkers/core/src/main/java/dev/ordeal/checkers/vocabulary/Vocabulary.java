package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.internal.names.IgnoredNames;
import dev.ordeal.checkers.vocabulary.internal.FunctionLookup;
import dev.ordeal.checkers.vocabulary.internal.FunctionLookup.Kind;
import dev.ordeal.checkers.vocabulary.internal.KeyedShapes;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.internal.Mapping.Trait;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares the operations that a model or checker supports: their function names, and the expected
 * formats of their inputs and results. A history is not checked if one of its operations does not
 * match. This class is immutable.
 *
 * <p>A {@link Word} is the schema of one function. A function that is declared without a schema may
 * have any input and result.
 *
 * <p>In this example, {@code bid} takes a whole number, and its result only acknowledges success.
 * {@code read} takes nil or the object's name, and returns a whole number.
 *
 * <pre>{@code
 * Vocabulary.of(
 *     "highest-bid",
 *     new Word("bid", Shapes.NUMBER, Shapes.DONE),
 *     new Word("read", Shapes.NAME, Shapes.NUMBER))
 * }</pre>
 */
public final class Vocabulary {
  private static final Function<Utterance, List<Word>> NONE_IMPLIED = any -> List.of();
  private static final Vocabulary EVERYTHING = of("a checker", any -> true);

  private final String checkerName;
  private final Map<String, List<Word>> words;
  private final Predicate<Utterance> isOpenTo;

  /** Returns the schemas of a function that is not declared with any, given its first operation. */
  private final Function<Utterance, List<Word>> implied;

  private final boolean isKeyed;

  /** Maps function names of the history to those of the vocabulary. */
  private final Map<String, String> renamed;

  private final Set<String> ignored;
  private final Set<Trait> traits;

  /** The fallback for a history that this vocabulary cannot interpret. */
  private final @Nullable Vocabulary otherwise;

  private Vocabulary(
      String checkerName,
      Map<String, List<Word>> words,
      Predicate<Utterance> isOpenTo,
      Function<Utterance, List<Word>> implied,
      boolean isKeyed,
      Map<String, String> renamed,
      Set<String> ignored,
      Set<Trait> traits,
      @Nullable Vocabulary otherwise) {
    this.checkerName = checkerName;
    this.words = Collections.unmodifiableMap(words);
    this.isOpenTo = isOpenTo;
    this.implied = implied;
    this.isKeyed = isKeyed;
    this.renamed = Collections.unmodifiableMap(renamed);
    this.ignored = Collections.unmodifiableSet(ignored);
    this.traits = traits;
    this.otherwise = otherwise;
  }

  /**
   * Returns a vocabulary that accepts every function, with any input and result. Checkers use it by
   * default.
   */
  public static Vocabulary ofEverything() {
    return EVERYTHING;
  }

  /**
   * Returns a vocabulary that accepts only operations that match one of the given function schemas.
   *
   * @param checkerName the name of the model or checker, for messages
   */
  public static Vocabulary of(String checkerName, Word... words) {
    var byF = new LinkedHashMap<String, List<Word>>();
    for (Word word : words) {
      byF.put(word.f(), List.of(word));
    }
    return new Vocabulary(
        checkerName, byF, any -> false, NONE_IMPLIED, false, Map.of(), Set.of(), Set.of(), null);
  }

  /**
   * Returns a vocabulary that accepts an operation if its function name matches the predicate.
   * Inputs and results are not validated.
   */
  public static Vocabulary of(String checkerName, Predicate<String> knows) {
    return ofCalls(checkerName, operation -> knows.test(operation.f()));
  }

  /**
   * Returns a vocabulary that decides with a predicate which functions a checker supports. The
   * predicate is called with the first operation of each function, without its result. If it
   * returns true, all operations of that function are accepted, with any input and result.
   */
  public static Vocabulary ofCalls(String checkerName, Predicate<Utterance> knows) {
    return new Vocabulary(
        checkerName, Map.of(), knows, NONE_IMPLIED, false, Map.of(), Set.of(), Set.of(), null);
  }

  private Vocabulary withWords(Map<String, List<Word>> others, boolean areKeyed) {
    return new Vocabulary(
        checkerName, others, isOpenTo, implied, areKeyed, renamed, ignored, traits, otherwise);
  }

  /** Returns a copy that also accepts the given functions, with any input and result. */
  public Vocabulary besides(String... fs) {
    var all = new LinkedHashMap<>(words);
    for (String f : fs) {
      all.putIfAbsent(f, List.of());
    }
    return withWords(all, isKeyed);
  }

  /**
   * Returns a vocabulary that accepts the functions of both this one and {@code other}. If both
   * declare a function, its operations must match both schemas.
   */
  public Vocabulary and(Vocabulary other) {
    var all = new LinkedHashMap<>(words);
    other.words.forEach((f, more) -> all.merge(f, more, Vocabulary::joined));
    var names = new LinkedHashMap<>(renamed);
    names.putAll(other.renamed);
    var without = new LinkedHashSet<>(ignored);
    without.addAll(other.ignored);
    String both = words.isEmpty() ? other.checkerName : checkerName;
    return new Vocabulary(
            both,
            all,
            isOpenTo.or(other.isOpenTo),
            operation -> joined(implied.apply(operation), other.implied.apply(operation)),
            false,
            names,
            without,
            traits,
            null)
        .needing(other.traits);
  }

  private static List<Word> joined(List<Word> some, List<Word> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().toList();
  }

  /** Returns a copy that uses the given name of a model or checker in messages. */
  public Vocabulary spokenBy(String name) {
    var other = otherwise == null ? null : otherwise.spokenBy(name);
    return new Vocabulary(name, words, isOpenTo, implied, isKeyed, renamed, ignored, traits, other);
  }

  /**
   * Returns a copy for histories that use a different function name. Operations that are named
   * {@code from} in the history are treated as if they were named {@code to}.
   */
  public Vocabulary renaming(String from, String to) {
    var names = new LinkedHashMap<>(renamed);
    names.put(from, to);
    var other = otherwise == null ? null : otherwise.renaming(from, to);
    return new Vocabulary(
        checkerName, words, isOpenTo, implied, isKeyed, names, ignored, traits, other);
  }

  /** Returns a copy that ignores the operations of the given functions. */
  public Vocabulary ignoring(String... fs) {
    var without = new LinkedHashSet<>(ignored);
    Collections.addAll(without, fs);
    var other = otherwise == null ? null : otherwise.ignoring(fs);
    return new Vocabulary(
        checkerName, words, isOpenTo, implied, isKeyed, renamed, without, traits, other);
  }

  /**
   * Returns a copy for operations on many independent objects, whose inputs have the form {@code
   * [key input]}, as with {@code jepsen.independent}.
   */
  public Vocabulary keyed() {
    var all = new LinkedHashMap<String, List<Word>>();
    words.forEach((f, some) -> all.put(f, some.stream().map(Word::keyed).toList()));
    return new Vocabulary(
        checkerName, all, isOpenTo, this::impliedUnderKey, true, renamed, ignored, traits, null);
  }

  private List<Word> impliedUnderKey(Utterance operation) {
    List<Word> inner = implied.apply(operation);
    if (inner.isEmpty() && !hasNoSchema(operation)) {
      return inner;
    }
    return joined(
        List.of(KeyedShapes.word(operation.f())), inner.stream().map(Word::keyed).toList());
  }

  private boolean hasNoSchema(Utterance operation) {
    List<Word> declared = words.get(operation.f());
    return declared == null ? isOpenTo.test(operation) : declared.isEmpty();
  }

  /**
   * @hidden
   */
  public Vocabulary needing(Set<Trait> more) {
    var all = new HashSet<>(traits);
    return all.addAll(more)
        ? new Vocabulary(
            checkerName,
            words,
            isOpenTo,
            implied,
            isKeyed,
            renamed,
            ignored,
            Set.copyOf(all),
            otherwise)
        : this;
  }

  /**
   * @hidden
   */
  public Set<Trait> traits() {
    return traits;
  }

  /** Returns a copy that validates the inputs of the functions that have no schema. */
  public Vocabulary withInputs(Shape input) {
    Function<Utterance, List<Word>> schema =
        operation ->
            hasNoSchema(operation)
                ? List.of(new Word(operation.f(), input, Shapes.ANYTHING))
                : List.of();
    return new Vocabulary(
        checkerName, words, isOpenTo, schema, isKeyed, renamed, ignored, traits, otherwise);
  }

  /**
   * Returns a copy with an alternative format. If a history's operations do not match this
   * vocabulary, they are matched against {@code other} instead.
   */
  public Vocabulary or(Vocabulary other) {
    return new Vocabulary(
        checkerName, words, isOpenTo, implied, isKeyed, renamed, ignored, traits, other);
  }

  /**
   * Returns a copy that also accepts histories of many objects. If a history's operations do not
   * match this vocabulary, they are read as {@code [key input]} pairs instead; see {@link #keyed}.
   */
  public Vocabulary orKeyed() {
    return or(keyed());
  }

  /**
   * Returns the name of the model or checker whose supported operations this object declares. Error
   * messages use this name.
   */
  public String speaker() {
    return checkerName;
  }

  /** Returns the functions that this vocabulary declares by name, in order. */
  public List<String> functions() {
    return List.copyOf(words.keySet());
  }

  /** Returns whether every operation has a key that selects one of many objects. */
  public boolean isKeyed() {
    return isKeyed;
  }

  /**
   * Returns the renamed functions, as a map from the name in the history to the name that the
   * checker expects.
   */
  public Map<String, String> renamed() {
    return renamed;
  }

  /** Returns the functions whose operations are ignored. */
  public Set<String> ignored() {
    return ignored;
  }

  /**
   * Validates a history's operations, and converts them to the format that the checker expects. If
   * they do not match this vocabulary, the alternative that was set with {@code or} is tried, if
   * there is one.
   */
  public Reading read(History history) {
    return read(history, units -> {});
  }

  /** Reads a history, and reports the work to a callback, which may end it with an exception. */
  public Reading read(History history, LongConsumer work) {
    var reader = new Reader(history, this);
    Reading reading = reader.read(work);
    if (otherwise == null || (reading.isUnderstood() && !reader.namesKey())) {
      return reading;
    }
    Reading other = otherwise.read(history, work);
    return other.isUnderstood() ? other : reading;
  }

  /**
   * Returns a reader that validates the ops of a running trial one by one against the expected
   * formats.
   */
  public LiveReader listen() {
    var all = Stream.iterate(this, one -> one != null, one -> one.otherwise);
    return new LiveReader(all.toList());
  }

  /**
   * Returns the schemas of a function of a history; empty if it may have any values.
   *
   * @hidden
   */
  public List<Word> words(String f) {
    return words.getOrDefault(renamed.getOrDefault(f, f), List.of());
  }

  /**
   * Returns the interpretation of an operation's function.
   *
   * @hidden
   */
  public FunctionLookup lookup(Utterance operation) {
    String f = operation.f();
    if (ignored.contains(f)) {
      return new FunctionLookup(IgnoredNames.of(f), List.of(), Kind.IGNORED);
    }
    String canonical = renamed.getOrDefault(f, f);
    String name =
        words.containsKey(canonical)
            ? canonical
            : words.keySet().stream()
                .filter(canonical::equalsIgnoreCase)
                .findFirst()
                .orElse(canonical);
    var unseen = new Utterance(operation.process(), name, operation.input(), false, null);
    List<Word> more = implied.apply(unseen);
    List<Word> known = words.get(name);
    if (known != null) {
      return new FunctionLookup(name, more.isEmpty() ? known : joined(known, more), Kind.KNOWN);
    }
    return isOpenTo.test(unseen)
        ? new FunctionLookup(name, more, Kind.WITHOUT_SCHEMA)
        : new FunctionLookup(f, List.of(), Kind.UNKNOWN);
  }
}
