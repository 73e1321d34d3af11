package dev.ordeal.checkers;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a verdict rests on: what was done, how it ended, which faults it happened under.
 *
 * @param operations per function: how its operations ended
 * @param faults per kind of fault: how often it was applied, and what was in flight meanwhile
 * @param gaps what is missing, a sentence each; a gap makes a trial inconclusive
 * @param notes what a reader should know though nothing is missing, a sentence each
 * @param causes the typed causes of those gaps that have one
 * @param noteKinds the kinds of those notes that have one; the notes are ordered by their kinds
 */
public record Evidence(
    Map<String, Tally> operations,
    Map<String, FaultTally> faults,
    List<String> gaps,
    List<String> notes,
    List<Gap> causes,
    Map<String, NoteKind> noteKinds) {
  /** What a note is about, the most important first. */
  public enum NoteKind {
    /** A node crashed, or cannot start. */
    CRASH,
    /** A fault was not tested as planned, or its effect was not verified. */
    UNTESTED,
    /** A step of the nemesis failed. */
    FAILED_STEP,
    /** Any other limit of the verdict; the default. */
    LIMITATION,
    /** Does not limit the verdict. Only such notes may be left off the console. */
    OBSERVATION
  }

  private static final Evidence NONE = new Evidence(Map.of(), Map.of(), List.of());

  /** Copies its parts. */
  public Evidence {
    operations = Collections.unmodifiableMap(new LinkedHashMap<>(operations));
    faults = Collections.unmodifiableMap(new LinkedHashMap<>(faults));
    gaps = List.copyOf(gaps);
    var kinds = Map.copyOf(noteKinds);
    notes = notes.stream().sorted(Comparator.comparing(note -> kindIn(kinds, note))).toList();
    causes = List.copyOf(causes);
    noteKinds = kinds;
  }

  /** Creates evidence whose notes have the default kind. */
  public Evidence(
      Map<String, Tally> operations,
      Map<String, FaultTally> faults,
      List<String> gaps,
      List<String> notes,
      List<Gap> causes) {
    this(operations, faults, gaps, notes, causes, Map.of());
  }

  /** Creates evidence whose gaps have no typed causes. */
  public Evidence(
      Map<String, Tally> operations,
      Map<String, FaultTally> faults,
      List<String> gaps,
      List<String> notes) {
    this(operations, faults, gaps, notes, List.of());
  }

  /** Evidence without notes. */
  public Evidence(
      Map<String, Tally> operations, Map<String, FaultTally> faults, List<String> gaps) {
    this(operations, faults, gaps, List.of());
  }

  /** No evidence at all. */
  public static Evidence none() {
    return NONE;
  }

  /** What a reader should know, a sentence. */
  public static Evidence noting(String note) {
    return new Evidence(Map.of(), Map.of(), List.of(), List.of(note));
  }

  /** Returns evidence that consists of these notes of one kind. */
  public static Evidence noting(NoteKind kind, List<String> notes) {
    var kinds = new LinkedHashMap<String, NoteKind>();
    notes.forEach(note -> kinds.put(note, kind));
    return new Evidence(Map.of(), Map.of(), List.of(), notes, List.of(), kinds);
  }

  /** Returns the kind of one of the notes. */
  public NoteKind kindOf(String note) {
    return kindIn(noteKinds, note);
  }

  private static NoteKind kindIn(Map<String, NoteKind> kinds, String note) {
    return kinds.getOrDefault(note, NoteKind.LIMITATION);
  }

  /** Returns evidence that consists of these gaps. */
  public static Evidence missing(List<Gap> gaps) {
    return new Evidence(Map.of(), Map.of(), gaps.stream().map(Gap::text).toList(), List.of(), gaps);
  }

  /** The same evidence, of which nobody says what is missing. */
  public Evidence withoutGaps() {
    return new Evidence(operations, faults, List.of(), notes, List.of(), noteKinds);
  }

  /** This evidence and that. Tallies of the same name are the same tallies, not added up. */
  public Evidence and(Evidence more) {
    var allOperations = new LinkedHashMap<>(operations);
    allOperations.putAll(more.operations);
    var allFaults = new LinkedHashMap<>(faults);
    allFaults.putAll(more.faults);
    var allKinds = new LinkedHashMap<>(noteKinds);
    allKinds.putAll(more.noteKinds);
    return new Evidence(
        allOperations,
        allFaults,
        both(gaps, more.gaps),
        both(notes, more.notes),
        both(causes, more.causes),
        allKinds);
  }

  private static <T> List<T> both(List<T> some, List<T> more) {
    var all = new LinkedHashSet<>(some);
    all.addAll(more);
    return List.copyOf(all);
  }

  /** How the operations of one function ended, in numbers. */
  public record Tally(int invoked, int ok, int fail, int info) {}

  /**
   * How one kind of fault was applied.
   *
   * @param applied how often it was injected
   * @param bit how often a probe saw that it bit
   * @param healed how often it was healed
   * @param inFlight client operations whose interval met one that bit
   * @param unprobed when each was there, if nobody probed whether it bit, as in histories of other
   *     tools; empty if somebody did
   */
  public record FaultTally(int applied, int bit, int healed, int inFlight, List<Span> unprobed) {

    /** Copies its spans. */
    public FaultTally {
      unprobed = List.copyOf(unprobed);
    }

    /** Of a fault that was probed. */
    public FaultTally(int applied, int bit, int healed, int inFlight) {
      this(applied, bit, healed, inFlight, List.of());
    }
  }

  /**
   * When a fault was there.
   *
   * @param from since the trial began
   * @param to since the trial began; empty if nobody healed it
   */
  public record Span(Duration from, Optional<Duration> to) {}
}
