package dev.ordeal.checkers.linearizable.internal.counters;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A beam search for a linearization of a counter or a bank, which places one read in each step.
 *
 * <p>A step chooses a read and a point in time. The updates that have ended by then precede the
 * read, and so does a subset of the pending ones that makes up the difference ({@link Addends}).
 * The search prefers prefixes with few indeterminate updates, because later reads may need the
 * others. It is greedy until it reaches a dead end, and then repeats ever more of its last steps
 * with an ever wider beam. If a read needs an indeterminate update that an earlier step has used,
 * the update is reserved for it, and that step is repeated. If a subset has the right sum but
 * overdraws an account on the way, other subsets are tried that pay into that account in time. If
 * that fails, the step is repeated with subsets that fund all its overdrafts at once.
 */
final class ReadOrder<S> {
  /** The widest beam, and the most steps that are repeated. */
  private static final int WIDEST = 4096;

  private static final long WORK_PER_CUT = 50;
  private static final long WORK_PER_SUBSET = 4_000_000;
  private static final long DEAD_ENDS_PER_SEGMENT = 500;

  private record Trail(List<Integer> operations, @Nullable Trail before) {}

  /**
   * The start of a linearization.
   *
   * @param next one more than the last operation to begin among those that it contains
   * @param pending the completed operations below {@code next} that it lacks
   * @param spare the indeterminate updates below {@code next} that it lacks
   * @param assumed the number of indeterminate updates that it contains
   */
  private record Prefix<S>(
      S state,
      Map<String, Long> sums,
      int next,
      List<Integer> pending,
      List<Integer> spare,
      int assumed,
      int size,
      Trail trail) {}

  /**
   * A point in time at which a read may follow a prefix.
   *
   * @param ended the updates that must come before the read
   * @param sums the sums after those
   * @param open the completed updates that may come before the read, the first to end first
   * @param spare the indeterminate updates that may, in ascending order
   */
  private record Cut<S>(
      Prefix<S> prefix,
      int read,
      List<Integer> ended,
      Map<String, Long> sums,
      List<Integer> open,
      List<Integer> spare) {
    Cut<S> without(Predicate<Integer> isOmitted) {
      Budget.spend(spare.size());
      return new Cut<>(
          prefix,
          read,
          ended,
          sums,
          open.stream().filter(isOmitted.negate()).toList(),
          spare.stream().filter(isOmitted.negate()).toList());
    }
  }

  private final Problem problem;
  private final Intervals order;
  private final Model<S> model;
  private final Amounts amounts;
  private final Deadline deadline;
  private final Segment<S> segment;
  private final Comparator<Integer> byEnd;
  private final int reads;

  /** The best prefix for each number of reads, as far back as steps are repeated. */
  private final Map<Integer, Prefix<S>> best = new HashMap<>();

  /** For some indeterminate updates, the read that could not be explained without them. */
  private final Map<Integer, Integer> reserved = new HashMap<>();

  private boolean hasMetOverdraft;
  private boolean fundsAtOnce;

  ReadOrder(Problem problem, Intervals order, Model<S> model, Amounts amounts, Deadline deadline) {
    this.problem = problem;
    this.order = order;
    this.model = model;
    this.amounts = amounts;
    this.deadline = deadline;
    segment = new Segment<>(problem, order, model, amounts);
    byEnd = Comparator.comparingInt(one -> order.end()[one]);
    reads = (int) IntStream.range(0, order.size()).filter(amounts::isRead).count();
  }

  /** Returns a linearization, or empty if some read could not be passed with the given work. */
  Optional<int[]> find(long work) {
    var none = List.<Integer>of();
    best.put(
        0,
        new Prefix<>(
            model.initial(), amounts.initial(), 0, none, none, 0, 0, new Trail(none, null)));
    for (int step = 0; step <= reads; step++) {
      if (!pass(step, work, false) && !(hasMetOverdraft && pass(step, work, true))) {
        return Optional.empty();
      }
      best.remove(step - WIDEST);
    }
    var parts = new ArrayDeque<List<Integer>>();
    for (Trail trail = best(reads + 1).trail; trail != null; trail = trail.before) {
      parts.push(trail.operations);
    }
    return Optional.of(parts.stream().flatMap(List::stream).mapToInt(one -> one).toArray());
  }

  private Prefix<S> best(int step) {
    return Objects.requireNonNull(best.get(step));
  }

  private boolean pass(int goal, long work, boolean atOnce) {
    hasMetOverdraft = false;
    fundsAtOnce = atOnce;
    return Budget.search(work, () -> pass(goal), limit -> false);
  }

  private boolean pass(int goal) {
    // A short history has few prefixes.
    long widest = Math.min(WIDEST, (long) order.size() * order.size() + 1);
    for (int width = 1; width <= widest; width *= 2) {
      int step = Math.max(0, goal + 1 - width);
      List<Prefix<S>> beam = List.of(best(step));
      while (!beam.isEmpty()) {
        best.put(step, beam.get(0));
        if (step > goal) {
          return true;
        }
        if (deadline.isOver()) {
          return false;
        }
        beam = step < reads ? step(beam, width) : finish(beam, width);
        int again = beam.isEmpty() && step < reads && width > 1 ? reserve(step) : step;
        if (again < step) {
          step = again;
          beam = List.of(best(step));
        } else {
          step++;
        }
      }
    }
    return false;
  }

  /**
   * Reserves used updates that explain a pending read, and returns the step that used the first.
   */
  private int reserve(int stuck) {
    var usedIn = new HashMap<Integer, Integer>();
    Trail trail = best(stuck).trail;
    for (int step = stuck - 1; trail != null && best.containsKey(step); step--) {
      Budget.spend(trail.operations.size());
      for (int one : trail.operations) {
        if (order.isOptional(one) && !reserved.containsKey(one)) {
          usedIn.put(one, step);
        }
      }
      trail = trail.before;
    }
    var cuts = new ArrayList<Cut<S>>();
    addCuts(best(stuck), cuts);
    for (Addends addends : Addends.LIKELY) {
      for (Cut<S> cut : cuts) {
        var all = Stream.concat(usedIn.keySet().stream(), cut.spare.stream()).sorted().toList();
        Budget.spend(all.size());
        int first = stuck;
        for (int one :
            addends
                .find(amounts, cut.read, cut.sums, cut.open, all, WORK_PER_SUBSET)
                .orElse(List.of())) {
          if (usedIn.containsKey(one)) {
            reserved.put(one, cut.read);
            first = Math.min(first, usedIn.get(one));
          }
        }
        if (first < stuck) {
          return first;
        }
      }
    }
    return stuck;
  }

  /** Returns a cut without the updates that are reserved for a later read. */
  private Cut<S> unreserved(Cut<S> cut) {
    return reserved.isEmpty()
        ? cut
        : cut.without(one ->
            order.isOptional(one)
                && order.precedes(cut.read, reserved.getOrDefault(one, cut.read)));
  }

  private List<Prefix<S>> step(List<Prefix<S>> beam, int width) {
    List<Cut<S>> cuts = new ArrayList<>();
    for (Prefix<S> prefix : beam) {
      addCuts(prefix, cuts);
    }
    var found = explain(cuts.stream().map(this::unreserved).toList(), width);
    if (found.isEmpty() && !reserved.isEmpty()) {
      found = explain(cuts, width);
    }
    found.sort(Comparator.<Prefix<S>>comparingInt(Prefix::assumed).thenComparingInt(Prefix::size));
    var distinct = new HashSet<List<?>>();
    found.removeIf(one ->
        width > 1
            && !distinct.add(List.of(one.next, one.pending, one.sums, fingerprint(one.spare))));
    return found.subList(0, Math.min(width, found.size()));
  }

  private List<Prefix<S>> explain(List<Cut<S>> all, int width) {
    List<Cut<S>> cuts = all;
    var found = new ArrayList<Prefix<S>>();
    var explained = new ArrayList<Cut<S>>();
    for (Addends addends : Addends.values()) {
      boolean isLikely = Addends.LIKELY.contains(addends);
      if (addends == Addends.LATEST_32 && !found.isEmpty()) {
        break;
      }
      var unexplained = new ArrayList<Cut<S>>();
      for (Cut<S> cut : cuts) {
        if (!addends.isNew(cut.spare.size())) {
          unexplained.add(cut);
        } else if (found.size() < width || isLikely && width > 1) {
          Optional<Prefix<S>> next = explain(cut, addends, width);
          next.ifPresent(found::add);
          (next.isPresent() ? explained : unexplained).add(cut);
        }
      }
      cuts = unexplained;
    }
    // An explanation by several indeterminate updates may be a coincidence.
    boolean isDoubtful =
        !found.isEmpty() && found.get(0).assumed > explained.get(0).prefix.assumed + 1;
    for (int i = 0; isDoubtful && i < found.size() && found.size() < width; i++) {
      for (Cut<S> other : alternatives(explained.get(i), found.get(i).trail.operations)) {
        Optional<Prefix<S>> next = explain(other, Addends.ALL, width);
        if (next.isPresent()) {
          found.add(next.get());
          explained.add(other);
        }
      }
    }
    return found;
  }

  /** Tries up to {@code width} subsets, depth first, until one has a legal order. */
  private Optional<Prefix<S>> explain(Cut<S> whole, Addends addends, int width) {
    var untried = new ArrayDeque<>(List.of(whole));
    int most = addends.holdsAll(whole.spare.size()) ? width : 1;
    for (int tried = 1; tried <= most && !untried.isEmpty(); tried++) {
      Budget.spend(WORK_PER_CUT);
      Cut<S> cut = untried.pop();
      long effort = tried == 1 ? width : 1;
      var chosen =
          addends.find(amounts, cut.read, cut.sums, cut.open, cut.spare, WORK_PER_SUBSET * effort);
      if (chosen.isEmpty()) {
        continue;
      }
      int[] updates = sorted(Stream.concat(cut.ended.stream(), chosen.get().stream()));
      var result = segment.arrange(cut.prefix.state, updates, true, DEAD_ENDS_PER_SEGMENT * effort);
      if (result instanceof Segment.Legal<S> legal
          && model.step(legal.state(), problem.call(cut.read)) instanceof To<S>) {
        return Optional.of(append(cut.prefix, legal, List.of(cut.read)));
      } else if (result instanceof Segment.Stuck<S> stuck && tried < most) {
        long bytesPerCut = (long) Integer.BYTES * (whole.ended.size() + whole.spare.size());
        Budget.hold(bytesPerCut * (untried.size() + cut.spare.size()));
        funding(cut, chosen.get(), stuck.update())
            .descendingIterator()
            .forEachRemaining(untried::push);
        hasMetOverdraft = true;
        if (fundsAtOnce && tried == 1) {
          funded(whole, width).ifPresent(untried::push);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Finds a legal order of the updates that must precede the read, and returns a cut that requires
   * the indeterminate updates of that order. Between two distant reads, there are too many
   * overdrafts to fund them one by one.
   */
  private Optional<Cut<S>> funded(Cut<S> cut, int width) {
    int[] updates = sorted(Stream.concat(cut.ended.stream(), cut.spare.stream()));
    if (!(segment.arrange(cut.prefix.state, updates, false, DEAD_ENDS_PER_SEGMENT * width)
        instanceof Segment.Legal<S> legal)) {
      return Optional.empty();
    }
    Cut<S> funded = cut;
    for (int one : legal.operations()) {
      funded = cut.spare.contains(one) ? fix(funded, one, true) : funded;
    }
    return Optional.of(funded);
  }

  /**
   * Partitions the explanations that apply a further indeterminate update before an overdraft.
   * Those that pay into the overdrawn account come first; the others may fund such a payment.
   */
  private ArrayDeque<Cut<S>> funding(Cut<S> cut, List<Integer> chosen, int overdraft) {
    String account = amounts.move(overdraft).from();
    var payments =
        cut.spare.stream()
            .filter(one -> !chosen.contains(one) && !order.precedes(overdraft, one))
            .sorted(
                Comparator.comparing((Integer one) -> !amounts.move(one).to().equals(account))
                    .thenComparing(Comparator.reverseOrder()))
            .toList();
    var cuts = new ArrayDeque<Cut<S>>();
    Cut<S> rest = cut;
    for (int one : payments) {
      cuts.add(fix(rest, one, true));
      rest = fix(rest, one, false);
    }
    return cuts;
  }

  /** Partitions the other explanations of a cut by the first update in which they differ. */
  private List<Cut<S>> alternatives(Cut<S> cut, List<Integer> chosen) {
    var others = new ArrayList<Cut<S>>();
    Cut<S> rest = cut;
    for (int one :
        Stream.concat(cut.open.stream(), cut.spare.stream().filter(chosen::contains)).toList()) {
      others.add(fix(rest, one, !chosen.contains(one)));
      rest = fix(rest, one, chosen.contains(one));
    }
    return others;
  }

  private Cut<S> fix(Cut<S> cut, int update, boolean isBeforeRead) {
    var ended = new ArrayList<>(cut.ended);
    var sums = new HashMap<>(cut.sums);
    if (isBeforeRead) {
      ended.add(update);
      amounts.addTo(sums, update);
    }
    return new Cut<>(cut.prefix, cut.read, ended, sums, cut.open, cut.spare)
        .without(one -> one == update);
  }

  /** Adds a cut for each pending read just before each completion, until the first read ends. */
  private void addCuts(Prefix<S> prefix, List<Cut<S>> cuts) {
    var pending = new PriorityQueue<>(byEnd);
    pending.addAll(prefix.pending);
    var ended = new ArrayList<Integer>();
    var sums = new HashMap<>(prefix.sums);
    List<Integer> spare = prefix.spare;
    boolean isNew = true;
    for (int next = prefix.next; ; ) {
      var begun = new ArrayList<Integer>();
      while (next < order.size()
          && (pending.isEmpty() || !order.precedes(pending.element(), next))) {
        (order.isOptional(next) ? begun : pending).add(next++);
        isNew = true;
      }
      spare = begun.isEmpty() ? spare : Stream.concat(spare.stream(), begun.stream()).toList();
      // If nothing has begun since the previous cut, that one has all the choices of this one.
      if (isNew) {
        List<Integer> sorted = pending.stream().sorted(byEnd).toList();
        List<Integer> open = sorted.stream().filter(one -> !amounts.isRead(one)).toList();
        var results = new HashSet<Map<String, Long>>();
        for (int read : sorted) {
          if (amounts.isRead(read) && results.add(amounts.result(read))) {
            Budget.spend(WORK_PER_CUT + ended.size());
            cuts.add(new Cut<>(prefix, read, List.copyOf(ended), Map.copyOf(sums), open, spare));
          }
        }
      }
      int first = pending.remove();
      if (amounts.isRead(first)) {
        return;
      }
      isNew = amounts.isAssignment(first);
      ended.add(first);
      amounts.addTo(sums, first);
    }
  }

  /** Appends the updates that follow the last read. */
  private List<Prefix<S>> finish(List<Prefix<S>> beam, int width) {
    for (Prefix<S> prefix : beam) {
      var begun = Stream.concat(prefix.pending.stream(), prefix.spare.stream());
      int[] rest = sorted(Stream.concat(begun, IntStream.range(prefix.next, order.size()).boxed()));
      var result = segment.arrange(prefix.state, rest, false, DEAD_ENDS_PER_SEGMENT * width);
      if (result instanceof Segment.Legal<S> legal) {
        return List.of(append(prefix, legal, List.of()));
      }
    }
    return List.of();
  }

  /** Returns a hash of what updates add, regardless of their order. */
  private long fingerprint(List<Integer> updates) {
    Budget.spend(updates.size());
    long sum = 0;
    for (int one : updates) {
      long hash = amounts.move(one).hashCode();
      sum += hash * hash * hash;
    }
    return sum;
  }

  private static int[] sorted(Stream<Integer> operations) {
    return operations.mapToInt(one -> one).sorted().toArray();
  }

  private Prefix<S> append(Prefix<S> prefix, Segment.Legal<S> updates, List<Integer> read) {
    var sums = new HashMap<>(prefix.sums);
    updates.operations().forEach(one -> amounts.addTo(sums, one));
    var added = new ArrayList<>(updates.operations());
    added.addAll(read);
    var pending = new ArrayList<>(prefix.pending);
    var spare = new ArrayList<>(prefix.spare);
    int next = prefix.next;
    int assumed = prefix.assumed;
    for (Integer one : added) {
      for (; next <= one; next++) {
        (order.isOptional(next) ? spare : pending).add(next);
      }
      (order.isOptional(one) ? spare : pending).remove(/* element */ one);
      assumed += order.isOptional(one) ? 1 : 0;
    }
    Budget.spend(WORK_PER_CUT + spare.size() / Long.SIZE);
    var trail = new Trail(added, prefix.trail);
    return new Prefix<>(
        updates.state(), sums, next, pending, spare, assumed, prefix.size + added.size(), trail);
  }
}
