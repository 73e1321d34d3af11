package dev.ordeal.history.formats.internal.mapping;

import static java.util.stream.Collectors.joining;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.FieldMapping.Field;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rejects a file in which a meaning is missing while an unused field could have it, because
 * ignoring that field could change the verdict. A field whose name is {@linkplain
 * Words#isDescriptive descriptive} is only considered for the process. This class is mutable.
 */
public final class UnusedFields {
  /** This many records after a new field are looked at for advice. */
  private static final int ADVISED = 10_000;

  private static final int MOST_DOUBTS = 20;

  private final FieldMapping mapping;
  private final Tape tape;
  private final RecordedOps ops;
  private final Map<Field, FieldProfile> profiles = new LinkedHashMap<>();
  private final Set<String> withInput = new HashSet<>();
  private final Set<String> withResult = new HashSet<>();
  private final ByProcess inputs = new ByProcess(0);
  private boolean hasOwnInvocations;
  private boolean hasOtherThanTransactions;
  private int records;

  private final Signatures signatures;
  private final boolean needsProcesses;
  private int advisedUntil;

  public UnusedFields(FieldMapping mapping, Tape tape, RecordedOps ops, Mapping check) {
    signatures = check.signatures();
    needsProcesses = check.traits().contains(Mapping.Trait.PROCESSES);
    this.ops = ops;
    this.mapping = mapping;
    this.tape = tape;
  }

  /**
   * Observes the current record, which belongs to a client.
   *
   * @param isWhole whether the record has no separate invocation
   */
  public void observe(RecordedOp op, boolean isWhole, int input, int output) {

    List<Field> unused = mapping.unused();
    for (int i = 0; i < unused.size(); i++) {
      Field field = unused.get(i);
      if (!tape.isNil(field.at)) {
        var profile = profiles.computeIfAbsent(field, one -> new FieldProfile(one.name));
        int type = mapping.at(Meaning.TYPE);
        profile.add(tape, field.at, op, ops.size(), isWhole, type != Tape.ABSENT);
        advisedUntil =
            profile.count == 1 && !profile.isDescriptive ? records + ADVISED : advisedUntil;
      }
    }
    observeValues(op, isWhole, input, output);
  }

  /** Observes a record without unused fields. */
  public void observeValues(RecordedOp op, boolean isWhole, int input, int output) {
    records++;
    hasOwnInvocations |= op.type == Type.INVOKE;
    hasOtherThanTransactions = hasOtherThanTransactions || !op.f.equals("txn");
    if (profiles.isEmpty()) {
      return;
    }
    long invokedWith = isWhole ? tape.hash(input) : inputs.put(op.process, tape.hash(input));
    if (!tape.isNil(input)) {
      withInput.add(op.f);
    }
    if (op.type == Type.OK
        && !tape.isNil(output)
        && !isZero(output)
        && (tape.hash(output) != invokedWith || hasReadValue(op.f, output))) {
      withResult.add(op.f);
    }
  }

  /** A struct has such a value in the fields that do not apply. */
  private boolean isZero(int at) {
    return tape.kind(at) == Tape.STRING
        ? tape.text(at).isEmpty()
        : tape.kind(at) == Tape.LONG && tape.number(at) == 0;
  }

  /** Returns whether a field has occurred that may need advice. */
  public boolean mayNeedAdvice() {
    return records < advisedUntil;
  }

  /** Returns whether a value holds more of a read than its key. */
  private boolean hasReadValue(String f, int at) {
    if (signatures.role(f) == Role.READ || f.equals("r")) {
      return !tape.isNil(tape.next(at) - 1);
    }
    for (int step = at + 1; f.equals("txn") && step < tape.next(at); step = tape.next(step)) {
      boolean isStep = tape.kind(step) == Tape.LIST && tape.count(step) == 3;
      if (isStep && tape.kind(step + 1) == Tape.STRING && hasReadValue(tape.text(step + 1), step)) {
        return true;
      }
    }
    return false;
  }

  /** Rejects the file if an unused field could have a meaning that is missing. */
  public void check() {
    var doubts = new ArrayList<String>();
    for (FieldProfile field : profiles.values()) {
      List<Meaning> possible = meanings(field);
      if (!possible.isEmpty()) {
        doubts.add(
            EdnPrinter.shown(field.name)
                + " (the "
                + possible.stream().map(Meaning::word).collect(joining(" or "))
                + "?)");
      }
    }
    boolean isUntimed =
        records > 0
            && !hasOwnInvocations
            && !mapping.has(Meaning.START)
            && !mapping.has(Meaning.DURATION);
    if (isUntimed
        && mapping.has(Meaning.TIME)
        && (mapping.has(Meaning.END)
            || profiles.values().stream().anyMatch(one -> Words.has(one.name, Words.DURATION)))) {
      throw new Unmapped(
          ("beside an end or a duration, %s could be the start or the end: use"
                  + " --field start=NAME, --field end=NAME or --field duration=NAME")
              .formatted(EdnPrinter.shown(mapping.nameOf(Meaning.TIME))));
    } else if (!doubts.isEmpty()) {
      throw new Unmapped(
          ("the verdict may depend on unused fields: %s. Use --field MEANING=NAME, or"
                  + " --ignore-field NAME for one that has no such meaning")
              .formatted(doubts.stream().limit(MOST_DOUBTS).collect(joining(", "))));
    } else if (records > 0
        && !hasOwnInvocations
        && !mapping.has(Meaning.PROCESS)
        && needsProcesses) {
      throw new Unmapped(
          "this check depends on which client ran each operation: use --field process=NAME");
    } else if (isUntimed
        && !mapping.has(Meaning.PROCESS)
        && records > 1
        && hasOtherThanTransactions) {
      throw new Unmapped(
          "the records have neither a process nor a start, so no order of the operations is known");
    }
  }

  /** Returns a note if a field could be the missing reason of the failures. */
  public Stream<String> unusedReasons() {
    return profiles.values().stream()
        .filter(one -> one.isOfFailures && one.isScalar && !mapping.has(Meaning.ERROR))
        .map(one ->
            "The reasons of failures were not checked: see "
                + FieldMapping.option(Meaning.ERROR, one.name))
        .limit(1);
  }

  /** Returns the fields that were not asked about, although they could be the missing key. */
  public List<FieldProfile> possibleKeys() {
    return mapping.has(Meaning.KEY) || mapping.isSettled(Meaning.KEY) || !hasOtherThanTransactions
        ? List.of()
        : profiles.values().stream().filter(FieldProfile::couldBeKeyDespiteName).toList();
  }

  /** Returns the missing meanings that a field could have, the likeliest first. */
  private List<Meaning> meanings(FieldProfile field) {
    var possible = new ArrayList<Meaning>();
    if (field.isOfFailures) {
      boolean isAbsent = mapping.isDeclared(Meaning.ERROR) && !mapping.isSettled(Meaning.ERROR);
      return isAbsent && !field.isDescriptive ? List.of(Meaning.ERROR) : possible;
    }
    boolean isPlain = field.varies && field.isScalar;
    if (isPlain
        && field.isTime
        && !field.isDescriptive
        && !hasOwnInvocations
        && !mapping.has(Meaning.DURATION)) {
      addIfMissing(possible, Meaning.START);
      addIfMissing(possible, Meaning.END);
    }
    if (isPlain && !field.isDate) {
      addIfMissing(possible, Meaning.PROCESS);
    }
    if (field.reportsFailure && (mapping.has(Meaning.ERROR) || !mapping.isSettled(Meaning.ERROR))) {
      possible.add(Meaning.ERROR);
    }
    if (field.isDescriptive) {
      return possible;
    }
    if (field.contradictsLines() && !mapping.has(Meaning.START)) {
      addIfMissing(possible, Meaning.TIME);
    }
    boolean isPartial = field.count < records;
    if (isPartial && !mapping.has(Meaning.TYPE) && !field.reportsFailure) {
      addIfMissing(possible, Meaning.ERROR);
    }
    if (!field.isDate && (isPartial || (isPlain && !field.isId() && !field.followsFunction()))) {
      addIfMissing(possible, Meaning.TYPE);
    }
    if (!field.isDate) {
      addValues(possible, field);
    }
    if (hasOtherThanTransactions && field.couldBeKey()) {
      addIfMissing(possible, Meaning.KEY);
    }
    return possible;
  }

  private void addValues(List<Meaning> possible, FieldProfile field) {
    if (withInput.isEmpty() && withResult.isEmpty() && !mapping.has(Meaning.VALUE)) {
      if (!field.inputs.isEmpty() || !field.outputs.isEmpty()) {
        addIfMissing(possible, Meaning.VALUE);
      }
    } else if ((field.varies || field.count < records)
        && !(field.isId() && field.count == records)) {
      if (lack(field.inputs, Role.READ, withInput) && !mapping.isSettled(Meaning.INPUT)) {
        possible.add(Meaning.INPUT);
      }
      if ((lack(field.outputs, Role.WRITE, withResult)
              || field.couldBeOutcome(successes(field.outputs)))
          && !mapping.isSettled(Meaning.OUTPUT)) {
        possible.add(Meaning.OUTPUT);
      }
    }
  }

  private long successes(Set<String> functions) {
    return IntStream.range(0, functions.isEmpty() ? 0 : ops.size())
        .filter(at -> ops.type(at) == Type.OK && functions.contains(ops.f(at)))
        .count();
  }

  /** Returns whether none of the functions has a value, although only one role needs none. */
  private boolean lack(Set<String> functions, Role exempt, Set<String> having) {
    return functions.stream().anyMatch(f -> signatures.role(f) != exempt)
        && functions.stream().noneMatch(having::contains);
  }

  private void addIfMissing(List<Meaning> possible, Meaning meaning) {
    if (!mapping.has(meaning) && !mapping.isSettled(meaning)) {
      possible.add(meaning);
    }
  }
}
