package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Sense.Kind;
import dev.ordeal.history.History;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The functions that a model or checker knows, and the shapes of their inputs and results. A
 * history with an operation that does not match is not checked. This class is immutable.
 *
 * <p>A {@link Word} is the schema of one function. A function that is known without one may have
 * any input and result.
 */
public final class Vocabulary {
  private static final Vocabulary EVERYTHING = of("a checker", any -> true);

  private final String speaker;
  private final Map<String, List<Word>> words;
  private final Predicate<Utterance> isOpenTo;
  private final boolean isKeyed;

  /** Maps function names of the history to those of the vocabulary. */
  private final Map<String, String> renamed;

  private final Set<String> ignored;

  /** The fallback for a history that this vocabulary cannot interpret. */
  private final @Nullable Vocabulary otherwise;

  private Vocabulary(
      String speaker,
      Map<String, List<Word>> words,
      Predicate<Utterance> isOpenTo,
      boolean isKeyed,
      Map<String, String> renamed,
      Set<String> ignored,
      @Nullable Vocabulary otherwise) {
    this.speaker = speaker;
    this.words = Collections.unmodifiableMap(words);
    this.isOpenTo = isOpenTo;
    this.isKeyed = isKeyed;
    this.renamed = Collections.unmodifiableMap(renamed);
    this.ignored = Collections.unmodifiableSet(ignored);
    this.otherwise = otherwise;
  }

  /** Returns the vocabulary that accepts every operation, which is the default of a checker. */
  public static Vocabulary ofEverything() {
    return EVERYTHING;
  }

  /**
   * Returns a vocabulary of the given function schemas.
   *
   * @param speaker the name of the model or checker, for messages
   */
  public static Vocabulary of(String speaker, Word... words) {
    var byF = new LinkedHashMap<String, List<Word>>();
    for (Word word : words) {
      byF.put(word.f(), List.of(word));
    }
    return new Vocabulary(speaker, byF, any -> false, false, Map.of(), Set.of(), null);
  }

  /**
   * Returns a vocabulary of the functions whose names match a predicate, with any input and result.
   */
  public static Vocabulary of(String speaker, Predicate<String> knows) {
    return ofCalls(speaker, said -> knows.test(said.f()));
  }

  /**
   * Returns a vocabulary of the functions whose first operation matches a predicate, with any input
   * and result. The predicate gets that operation without its result.
   */
  public static Vocabulary ofCalls(String speaker, Predicate<Utterance> knows) {
    return new Vocabulary(speaker, Map.of(), knows, false, Map.of(), Set.of(), null);
  }

  private Vocabulary withWords(Map<String, List<Word>> others, boolean areKeyed) {
    return new Vocabulary(speaker, others, isOpenTo, areKeyed, renamed, ignored, otherwise);
  }

  /** Returns a copy that also accepts the given functions, with any input and result. */
  public Vocabulary besides(String... fs) {
    var all = new LinkedHashMap<>(words);
    for (String f : fs) {
      all.putIfAbsent(f, List.of());
    }
    return withWords(all, isKeyed);
  }

  /** Returns the union of two vocabularies. An operation of a shared function must match both. */
  public Vocabulary and(Vocabulary other) {
    var all = new LinkedHashMap<>(words);
    other.words.forEach((f, more) -> all.merge(f, more, Vocabulary::joined));
    var names = new LinkedHashMap<>(renamed);
    names.putAll(other.renamed);
    var without = new LinkedHashSet<>(ignored);
    without.addAll(other.ignored);
    String both = words.isEmpty() ? other.speaker : speaker;
    return new Vocabulary(both, all, isOpenTo.or(other.isOpenTo), false, names, without, null);
  }

  private static List<Word> joined(List<Word> some, List<Word> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().toList();
  }

  /** Returns a copy that uses the given name of a model or checker in messages. */
  public Vocabulary spokenBy(String name) {
    var other = otherwise == null ? null : otherwise.spokenBy(name);
    return new Vocabulary(name, words, isOpenTo, isKeyed, renamed, ignored, other);
  }

  /**
   * Returns a copy that reads the function {@code from} of a history as the function {@code to}.
   */
  public Vocabulary renaming(String from, String to) {
    var names = new LinkedHashMap<>(renamed);
    names.put(from, to);
    var other = otherwise == null ? null : otherwise.renaming(from, to);
    return new Vocabulary(speaker, words, isOpenTo, isKeyed, names, ignored, other);
  }

  /** Returns a copy that ignores the operations of the given functions. */
  public Vocabulary ignoring(String... fs) {
    var without = new LinkedHashSet<>(ignored);
    Collections.addAll(without, fs);
    var other = otherwise == null ? null : otherwise.ignoring(fs);
    return new Vocabulary(speaker, words, isOpenTo, isKeyed, renamed, without, other);
  }

  /**
   * Returns a copy for operations on many independent objects, whose inputs have the form {@code
   * [key input]}, as with {@code jepsen.independent}.
   */
  public Vocabulary keyed() {
    var all = new LinkedHashMap<String, List<Word>>();
    words.forEach((f, some) -> all.put(f, some.stream().map(Word::keyed).toList()));
    return new Vocabulary(speaker, all, isOpenTo, true, renamed, ignored, null);
  }

  /** Returns a copy that falls back to {@code other} for a history that it cannot interpret. */
  public Vocabulary or(Vocabulary other) {
    return new Vocabulary(speaker, words, isOpenTo, isKeyed, renamed, ignored, other);
  }

  /**
   * Returns a copy that falls back to its {@link #keyed} form for a history that it cannot
   * interpret.
   */
  public Vocabulary orKeyed() {
    return or(keyed());
  }

  /** Returns the name of the model or checker that this vocabulary belongs to. */
  public String speaker() {
    return speaker;
  }

  /** Returns the functions that this vocabulary declares by name, in order. */
  public List<String> functions() {
    return List.copyOf(words.keySet());
  }

  /** Returns whether every operation has a key that selects one of many objects. */
  public boolean isKeyed() {
    return isKeyed;
  }

  /** Returns the renamings, from function names of the history to those of this vocabulary. */
  public Map<String, String> renamed() {
    return renamed;
  }

  /** Returns the functions whose operations are ignored. */
  public Set<String> ignored() {
    return ignored;
  }

  /** Interprets a history with this vocabulary or, if that fails, with its fallback. */
  public Reading read(History history) {
    Reading reading = new Reader(history, this).read();
    if (reading.isUnderstood() || otherwise == null) {
      return reading;
    }
    Reading other = otherwise.read(history);
    return other.isUnderstood() ? other : reading;
  }

  /** Returns a reader that interprets the ops of a running trial one by one. */
  public LiveReader listen() {
    var all = Stream.iterate(this, one -> one != null, one -> one.otherwise);
    return new LiveReader(all.toList());
  }

  /** Returns the schemas of a function of a history; empty if it may have any values. */
  List<Word> words(String f) {
    return words.getOrDefault(renamed.getOrDefault(f, f), List.of());
  }

  /** Returns the interpretation of an operation's function. */
  Sense sense(Utterance said) {
    String f = said.f();
    if (ignored.contains(f)) {
      return new Sense(Sense.IGNORED + f, List.of(), Kind.IGNORED);
    }
    String meant = renamed.getOrDefault(f, f);
    var known = words.get(meant);
    if (known != null) {
      return new Sense(meant, known, Kind.KNOWN);
    }
    var same = words.keySet().stream().filter(meant::equalsIgnoreCase).findFirst();
    if (same.isPresent()) {
      return new Sense(same.get(), words.getOrDefault(same.get(), List.of()), Kind.KNOWN);
    }
    var unseen = new Utterance(said.process(), meant, said.input(), false, null);
    return isOpenTo.test(unseen)
        ? new Sense(meant, List.of(), Kind.TAKEN_AS_IT_COMES)
        : new Sense(f, List.of(), Kind.UNKNOWN);
  }
}
