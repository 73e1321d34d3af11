package dev.ordeal.history.formats;

import static java.util.stream.Collectors.joining;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.FieldMapping.Field;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Rejects a file in which a meaning is missing while an unused field could have it, because
 * ignoring that field could change the verdict. It decides by the values of the field, not by its
 * name. This class is mutable.
 */
final class UnusedFields {
  static final Set<String> WITHOUT_INPUT = Set.of("read", "get");
  private static final Set<String> WITHOUT_OUTPUT = Set.of("write", "put");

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

  UnusedFields(FieldMapping mapping, Tape tape, RecordedOps ops) {
    this.ops = ops;
    this.mapping = mapping;
    this.tape = tape;
  }

  /**
   * Observes the current record, which belongs to a client.
   *
   * @param isWhole whether the record has no separate invocation
   */
  void observe(RecordedOp op, boolean isWhole, int input, int output) {
    records++;
    hasOwnInvocations |= op.type == Type.INVOKE;
    List<Field> unused = mapping.unused();
    for (int i = 0; i < unused.size(); i++) {
      Field field = unused.get(i);
      if (!tape.isNil(field.at)) {
        profiles
            .computeIfAbsent(field, one -> new FieldProfile(one.name))
            .add(tape, field.at, op, isWhole);
      }
    }
    if (profiles.isEmpty()) {
      return;
    }
    hasOtherThanTransactions |= !op.f.equals("txn");
    long asked = isWhole ? tape.hash(input) : inputs.put(op.process, tape.hash(input));
    if (!tape.isNil(input)) {
      withInput.add(op.f);
    }
    if (op.type == Type.OK
        && !tape.isNil(output)
        && (tape.hash(output) != asked || hasReadValue(op.f, output))) {
      withResult.add(op.f);
    }
  }

  /** Returns whether a value holds more of a read than its key. */
  private boolean hasReadValue(String f, int at) {
    if (WITHOUT_INPUT.contains(f) || f.equals("r")) {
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
  void check() {
    var names = new ArrayList<String>();
    var options = new ArrayList<String>();
    var doubts = new ArrayList<String>();
    Set<Meaning> offered = EnumSet.noneOf(Meaning.class);
    for (FieldProfile field : profiles.values()) {
      rejectDuration(field);
      List<Meaning> possible = meanings(field);
      if (!possible.isEmpty()) {
        names.add(field.name);
        Optional<Meaning> fresh = possible.stream().filter(offered::add).findFirst();
        fresh.ifPresent(meaning -> options.add(FieldMapping.option(meaning, field.name)));
        doubts.add(
            RecordedOp.shown(field.name)
                + " (the "
                + possible.stream().map(Meaning::word).collect(joining(" or "))
                + "?)");
      }
    }
    if (!names.isEmpty()) {
      throw new MalformedHistoryException(
          ("the verdict may depend on unused fields: %s. Specify their meanings, as in %s, or"
                  + " ignore them with --ignore-field %s")
              .formatted(
                  FieldMapping.names(doubts.stream()),
                  String.join(" ", options),
                  FieldMapping.quoted(String.join(",", names))));
    }
  }

  /** A time beside a duration is as often the start of an operation as it is the end. */
  private void rejectDuration(FieldProfile field) {
    if (!hasOwnInvocations
        && !mapping.has(Meaning.START)
        && mapping.has(Meaning.TIME)
        && FieldProfile.namesDuration(field.name)) {
      String time = mapping.nameOf(Meaning.TIME);
      throw new MalformedHistoryException(
          ("beside the duration %s, %s could be the start or the end. Add a field start or end that"
                  + " is computed from both or, if it is the end, use %s")
              .formatted(
                  RecordedOp.shown(field.name),
                  RecordedOp.shown(time),
                  FieldMapping.option(Meaning.END, time)));
    }
  }

  /** Returns the missing meanings that a field could have, the likeliest first. */
  private List<Meaning> meanings(FieldProfile field) {
    var possible = new ArrayList<Meaning>();
    boolean isPlain = field.varies && field.isScalar;
    if (isPlain && field.isTime && !field.isDescriptive && !hasOwnInvocations) {
      addIfMissing(possible, Meaning.START);
      addIfMissing(possible, Meaning.END);
    }
    if (isPlain && !field.isDate) {
      addIfMissing(possible, Meaning.PROCESS);
    }
    if (field.isDescriptive) {
      return possible;
    }
    if (field.contradictsLines() && !mapping.has(Meaning.START)) {
      addIfMissing(possible, Meaning.TIME);
    }
    boolean isPartial = field.count < records;
    if (isPartial && !mapping.has(Meaning.TYPE) && !mapping.isDeclared(Meaning.TYPE)) {
      addIfMissing(possible, Meaning.ERROR);
    }
    if (!field.isDate && (isPartial || (isPlain && !field.isId()))) {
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
      if (lack(field.inputs, WITHOUT_INPUT, withInput) && !mapping.isDeclared(Meaning.INPUT)) {
        possible.add(Meaning.INPUT);
      }
      if ((lack(field.outputs, WITHOUT_OUTPUT, withResult)
              || field.couldBeOutcome(successes(field.outputs)))
          && !mapping.isDeclared(Meaning.OUTPUT)) {
        possible.add(Meaning.OUTPUT);
      }
    }
  }

  private long successes(Set<String> functions) {
    return IntStream.range(0, functions.isEmpty() ? 0 : ops.size())
        .filter(at -> ops.type(at) == Type.OK && functions.contains(ops.f(at)))
        .count();
  }

  /** Returns whether some of the functions need a value, and none of them has one. */
  private static boolean lack(Set<String> functions, Set<String> needless, Set<String> having) {
    return !needless.containsAll(functions) && functions.stream().noneMatch(having::contains);
  }

  private void addIfMissing(List<Meaning> possible, Meaning meaning) {
    if (!mapping.has(meaning) && !mapping.isDeclared(meaning)) {
      possible.add(meaning);
    }
  }
}
