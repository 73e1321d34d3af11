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
 * The facts that support a verdict: which operations ran, how they ended, and under which faults.
 *
 * @param operations the outcomes of each client function
 * @param faults for each kind of fault, how often it was applied and how many operations it
 *     overlapped
 * @param gaps what the run failed to show, one sentence each. A gap makes an otherwise valid run
 *     inconclusive
 * @param notes remarks that do not affect the verdict, one sentence each
 * @param causes the findings: the causes of the gaps, and of the checks that are undecided
 * @param noteKinds the category of each note that has one; the notes are sorted by category
 * @param obligations what the run had to show, and whether it did
 */
public record Evidence(
    Map<String, Tally> operations,
    Map<String, FaultTally> faults,
    List<String> gaps,
    List<String> notes,
    List<Gap> causes,
    Map<String, NoteKind> noteKinds,
    List<Obligation> obligations) {
  /**
   * The category of a note, which is a remark in a verdict that does not affect the result. The
   * constants are declared from most to least important.
   */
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

  /** Creates evidence with copies of the collections, and sorts the notes by kind. */
  public Evidence {
    operations = Collections.unmodifiableMap(new LinkedHashMap<>(operations));
    faults = Collections.unmodifiableMap(new LinkedHashMap<>(faults));
    gaps = List.copyOf(gaps);
    var kinds = Map.copyOf(noteKinds);
    notes = notes.stream().sorted(Comparator.comparing(note -> kindIn(kinds, note))).toList();
    causes = List.copyOf(causes);
    noteKinds = kinds;
    obligations = List.copyOf(obligations);
  }

  /** Creates evidence without notes. */
  public Evidence(
      Map<String, Tally> operations, Map<String, FaultTally> faults, List<String> gaps) {
    this(operations, faults, gaps, List.of(), List.of(), Map.of(), List.of());
  }

  /** Returns empty evidence. */
  public static Evidence none() {
    return NONE;
  }

  /** Returns evidence that consists of one note, which should be a full sentence. */
  public static Evidence noting(String note) {
    return noting(List.of(note));
  }

  /** Returns evidence that consists of these notes, in the default category. */
  public static Evidence noting(List<String> notes) {
    return new Evidence(Map.of(), Map.of(), List.of(), notes, List.of(), Map.of(), List.of());
  }

  /** Returns evidence that contains only the given notes, all in the category {@code kind}. */
  public static Evidence noting(NoteKind kind, List<String> notes) {
    var kinds = new LinkedHashMap<String, NoteKind>();
    notes.forEach(note -> kinds.put(note, kind));
    return new Evidence(Map.of(), Map.of(), List.of(), notes, List.of(), kinds, List.of());
  }

  /** Returns the category of the given note, which is one of the remarks in this evidence. */
  public NoteKind kindOf(String note) {
    return kindIn(noteKinds, note);
  }

  private static NoteKind kindIn(Map<String, NoteKind> kinds, String note) {
    return kinds.getOrDefault(note, NoteKind.LIMITATION);
  }

  /** Returns evidence that consists of these gaps. */
  public static Evidence missing(List<Gap> gaps) {
    return new Evidence(
        Map.of(),
        Map.of(),
        gaps.stream().map(Gap::text).toList(),
        List.of(),
        gaps,
        Map.of(),
        List.of());
  }

  /** Returns evidence that consists of one gap. */
  public static Evidence missing(Gap.Cause cause, String subject, String text) {
    return missing(List.of(Gap.of(cause, subject, text)));
  }

  /** Returns evidence that declares or meets these obligations. */
  public static Evidence of(List<Obligation> obligations) {
    return new Evidence(Map.of(), Map.of(), List.of(), List.of(), List.of(), Map.of(), obligations);
  }

  /** Returns a copy of this evidence without its gaps and obligations. */
  public Evidence withoutGaps() {
    return new Evidence(operations, faults, List.of(), notes, List.of(), noteKinds, List.of());
  }

  /**
   * Returns the union of this evidence and the given one. If both have counts for the same function
   * or kind of fault, the counts are not added up: those in {@code more} are used.
   */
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
        allKinds,
        both(obligations, more.obligations));
  }

  private static <T> List<T> both(List<T> some, List<T> more) {
    var all = new LinkedHashSet<>(some);
    all.addAll(more);
    return List.copyOf(all);
  }

  /** The number of operations of one function, in total and by outcome. */
  public record Tally(int invoked, int ok, int fail, int info) {}

  /**
   * How often one kind of fault was injected, confirmed and healed during a run.
   *
   * @param applied how often it was injected
   * @param bit how often a probe confirmed that it took effect
   * @param healed how often it was healed
   * @param inFlight the number of client operations that overlapped a confirmed fault
   * @param unprobed the periods in which the faults were active, if no probe checked them, as in
   *     histories of other tools; otherwise empty
   */
  public record FaultTally(int applied, int bit, int healed, int inFlight, List<Span> unprobed) {

    /** Creates a tally with a copy of the list. */
    public FaultTally {
      unprobed = List.copyOf(unprobed);
    }
  }

  /**
   * The period in which a fault was active.
   *
   * @param from the beginning, measured from the start of the run
   * @param to the end, measured from the start of the run; empty if the fault was never healed
   */
  public record Span(Duration from, Optional<Duration> to) {}
}
