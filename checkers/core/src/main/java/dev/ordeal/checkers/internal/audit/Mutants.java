package dev.ordeal.checkers.internal.audit;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives copies of a history as a broken system might have produced them, with no knowledge of the
 * checker. A mutant changes half the operations of one function in the same way, so that it also
 * reaches a checker that looks only at rare events, such as the first read after a crash.
 */
final class Mutants {
  /** Bounds the number of mutants for results with many fields. */
  private static final int SLOTS_PER_FUNCTION = 24;

  /** By this factor, the slow mutant exceeds a latency bound, and the fast one a rate limit. */
  private static final int TIME_FACTOR = 1_000;

  private static final String TIMEOUT = "TimeoutException: timed out";

  private static final List<Mutation> SEEN_VALUES = List.of(Mutation.FIRST, Mutation.OTHER);

  private final History history;
  private final List<Op> ops;
  private final Map<String, List<Op>> successes;

  /**
   * A changed history.
   *
   * @param example a clause that describes one of its changes
   */
  record Mutant(History history, String example) {}

  private Mutants(History history) {
    this.history = history;
    this.ops = history.stream().toList();
    this.successes = byFunction(Op.Type.OK);
  }

  /**
   * Returns the mutants of a history. Each is built only on demand, and is absent if it would not
   * differ from the history.
   *
   * @param isOfModel whether to return only those that change what an operation has seen of others.
   *     A model that accepts them all cannot notice a lost write, although it may reject nonsense
   */
  static List<Supplier<Optional<Mutant>>> of(History history, boolean isOfModel) {
    var mutants = new Mutants(history);
    var all =
        new ArrayList<>(mutants.withResults(isOfModel ? SEEN_VALUES : List.of(Mutation.values())));
    all.addAll(mutants.withOutcomes());
    if (!isOfModel) {
      all.add(() -> mutants.timingOut(Op.Type.FAIL));
      all.add(() -> mutants.timingOut(Op.Type.INFO));
      all.add(() -> mutants.withTimes(time -> time * TIME_FACTOR, "longer"));
      all.add(() -> mutants.withTimes(time -> time / TIME_FACTOR, "shorter"));
    }
    return all;
  }

  /** Returns the mutant in which the later half of each function's results is empty. */
  static Optional<Mutant> forgetful(History history) {
    var mutants = new Mutants(history);
    var later = new ArrayList<Op>();
    var outermost = new HashMap<String, List<Slot>>();
    mutants.successes.forEach((f, oks) -> {
      later.addAll(halves(oks).getFirst());
      var fields = oks.stream().flatMap(ok -> Slot.WHOLE.within(ok.value())).distinct().toList();
      var results = fields.stream().filter(slot -> !mutants.isEcho(oks, slot)).toList();
      outermost.put(
          f,
          results.size() < fields.size() || mutants.isEcho(oks, Slot.WHOLE)
              ? results
              : List.of(Slot.WHOLE));
    });
    return mutants.replacing(
        later,
        ok -> {
          Object result = ok.value();
          for (Slot slot : outermost.getOrDefault(ok.f(), List.of())) {
            result = slot.changed(result, Mutation::emptied);
          }
          return ok.withValue(result);
        });
  }

  private List<Supplier<Optional<Mutant>>> withResults(List<Mutation> mutations) {
    var all = new ArrayList<Supplier<Optional<Mutant>>>();
    var slots = new LinkedHashMap<String, List<Slot>>();
    successes.forEach((f, oks) -> slots.put(f, slots(oks)));
    for (Mutation mutation : mutations) {
      successes.forEach((f, oks) -> {
        for (Slot slot : slots.getOrDefault(f, List.of())) {
          halves(oks)
              .forEach(half -> all.add(() -> withResults(half, column(oks, slot), slot, mutation)));
        }
      });
    }
    return all;
  }

  private List<Supplier<Optional<Mutant>>> withOutcomes() {
    var all = new ArrayList<Supplier<Optional<Mutant>>>();
    successes.values().forEach(oks -> halves(oks).forEach(half -> all.add(() -> failing(half))));
    byFunction(Op.Type.FAIL)
        .forEach((f, fails) -> all.add(() -> succeeding(fails, successes.get(f))));
    return all;
  }

  /**
   * Returns the ops that one mutant changes: the later half, and then the earlier one. The other
   * half contradicts them. The first op stays, so that a checker which returns after it rejects
   * nothing.
   */
  private static List<List<Op>> halves(List<Op> oks) {
    int middle = oks.size() / 2;
    return List.of(oks.subList(middle, oks.size()), oks.subList(Math.min(1, middle), middle));
  }

  private static List<@Nullable Object> column(List<Op> oks, Slot slot) {
    var column = new ArrayList<@Nullable Object>();
    oks.forEach(ok -> column.addAll(slot.valuesIn(ok.value())));
    return column;
  }

  private Map<String, List<Op>> byFunction(Op.Type type) {
    return ops.stream()
        .filter(op -> op.type() == type && !op.isNemesis())
        .collect(Collectors.groupingBy(Op::f, LinkedHashMap::new, Collectors.toList()));
  }

  /**
   * Returns the slots of some results, with the innermost last. A slot that only repeats the input,
   * such as the key of a read, is no result.
   */
  private List<Slot> slots(List<Op> oks) {
    var slots = new ArrayList<>(List.of(Slot.WHOLE));
    for (int i = 0; i < slots.size() && slots.size() < SLOTS_PER_FUNCTION; i++) {
      Slot slot = slots.get(i);
      Set<Slot> inner = new LinkedHashSet<>();
      for (Op ok : oks) {
        slot.valuesIn(ok.value()).forEach(value -> slot.within(value).forEach(inner::add));
      }
      inner.stream().limit(SLOTS_PER_FUNCTION - slots.size()).forEach(slots::add);
    }
    Predicate<Slot> isEcho = slot -> isEcho(oks, slot);
    // A result that is changed as a whole would lose the key that it repeats.
    boolean repeatsKey = slots.stream().skip(1).anyMatch(isEcho);
    slots.removeIf(isEcho);
    return repeatsKey ? slots.reversed() : slots;
  }

  private boolean isEcho(List<Op> oks, Slot slot) {
    return oks.stream().allMatch(ok -> repeatsInput(ok, slot));
  }

  private boolean repeatsInput(Op ok, Slot slot) {
    var values = slot.valuesIn(ok.value());
    return !values.contains(null) && values.equals(slot.valuesIn(history.invocation(ok).value()));
  }

  private Optional<Mutant> withResults(
      List<Op> oks, List<@Nullable Object> column, Slot slot, Mutation mutation) {
    return replacing(
        oks,
        ok -> {
          var operation = new Operation(history.invocation(ok), Optional.of(ok));
          return ok.withValue(
              slot.changed(ok.value(), old -> mutation.apply(old, column, operation)));
        });
  }

  private Optional<Mutant> failing(List<Op> oks) {
    return replacing(oks, ok -> history.invocation(ok).fail("rejected").withTime(ok.time()));
  }

  private Optional<Mutant> succeeding(List<Op> fails, @Nullable List<Op> oks) {
    boolean hasResult = oks != null && !repeatsInput(oks.getLast(), Slot.WHOLE);
    return replacing(
        fails, fail -> oks != null && hasResult ? fail.ok(oks.getLast().value()) : fail.ok());
  }

  private Optional<Mutant> replacing(List<Op> originals, UnaryOperator<Op> change) {
    var copy = new ArrayList<>(ops);
    Op example = null;
    for (Op original : originals) {
      Op changed = change.apply(original).withIndex(original.index());
      copy.set(original.index(), changed);
      example = changed.equals(original) ? example : original;
    }
    return example == null
        ? Optional.empty()
        : Optional.of(new Mutant(History.of(copy), describe(example, copy.get(example.index()))));
  }

  /**
   * Lets all operations of the second half time out, and take so long that no deadline is met.
   *
   * @param outcome {@code FAIL}, or {@code INFO}, after which a new process continues, as in a run
   */
  private Optional<Mutant> timingOut(Op.Type outcome) {
    var copy = new ArrayList<Op>();
    var successors = new HashMap<Integer, Integer>();
    int fresh = ops.stream().mapToInt(Op::process).max().orElse(0);
    String example = null;
    for (Op op : ops) {
      Op changed = op;
      if (op.type().completes() && !op.isNemesis() && op.index() >= ops.size() / 2) {
        Op call = history.invocation(op);
        changed =
            outcome == Op.Type.FAIL && op.type() != Op.Type.INFO
                ? call.fail(FailureCause.NO_RESPONSE, TIMEOUT)
                : call.info(FailureCause.NO_RESPONSE, TIMEOUT);
        example = describe(op, changed);
      }
      int process = successors.getOrDefault(op.process(), op.process());
      copy.add(changed.withProcess(process).withTime(op.time() * TIME_FACTOR));
      if (changed.type() == Op.Type.INFO && op.type() != Op.Type.INFO) {
        successors.put(op.process(), ++fresh);
      }
    }
    return example == null ? Optional.empty() : Optional.of(new Mutant(History.of(copy), example));
  }

  private Optional<Mutant> withTimes(UnaryOperator<Long> change, String comparative) {
    var copy = ops.stream().map(op -> op.withTime(change.apply(op.time()))).toList();
    return Optional.of(
        new Mutant(History.of(copy), "all times are " + TIME_FACTOR + " times " + comparative));
  }

  private static String describe(Op original, Op changed) {
    String subject =
        "p%d's %s at %s"
            .formatted(original.process(), original.f(), Notation.moment(original.time()));
    return original.type() == changed.type()
        ? "%s returns %s instead of %s"
            .formatted(subject, Values.brief(changed.value()), Values.brief(original.value()))
        : subject + (changed.type() == Op.Type.OK ? " succeeds" : " does not succeed");
  }
}
