package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.Cycle.Reason;
import dev.ordeal.checkers.Cycle.Step;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.report.internal.diagnosis.WitnessTransaction.Access;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a dependency cycle from the reads and writes of the transactions in a witness. The report
 * uses it for verdicts that do not include a {@link Cycle}, such as those stored by earlier
 * releases of Ordeal.
 */
public final class WitnessCycle {
  /** A diagram of more transactions would be unreadable. */
  private static final int MOST = 20;

  private final List<WitnessTransaction> all;
  private final @Nullable Step[][] steps;

  private WitnessCycle(List<WitnessTransaction> all) {
    this.all = all;
    steps = new Step[all.size()][all.size()];
    for (int a = 0; a < steps.length; a++) {
      for (int b = 0; b < steps.length; b++) {
        steps[a][b] = a == b ? null : step(all.get(a), all.get(b)).orElse(null);
      }
    }
  }

  /** Returns the shortest cycle, preferring one without real-time edges. */
  public static Optional<Cycle> of(Anomaly anomaly) {
    List<WitnessTransaction> all = transactions(anomaly.witness());
    if (all.size() < 2 || all.size() > MOST) {
      return Optional.empty();
    }
    var cycles = new WitnessCycle(all);
    return cycles.shortest(false).or(() -> cycles.shortest(true));
  }

  private static List<WitnessTransaction> transactions(List<Op> witness) {
    var open = new HashMap<Integer, Op>();
    var all = new ArrayList<WitnessTransaction>();
    for (Op op : witness) {
      Op invoke = op.type() == Type.INVOKE ? open.put(op.process(), op) : open.remove(op.process());
      if (invoke != null && op.type().completes() && op.type() != Type.FAIL) {
        WitnessTransaction.of(invoke, op).ifPresent(all::add);
      }
    }
    return all;
  }

  private Optional<Cycle> shortest(boolean isTimed) {
    return IntStream.range(0, all.size())
        .mapToObj(first -> from(first, isTimed))
        .filter(cycle -> !cycle.isEmpty())
        .min(Comparator.comparingInt(List::size))
        .map(Cycle::new);
  }

  /** Searches breadth first for a path from a transaction back to itself. */
  private List<Step> from(int first, boolean isTimed) {
    var before = new int[all.size()];
    Arrays.fill(before, -1);
    var reached = new ArrayDeque<Integer>(List.of(first));
    while (!reached.isEmpty() && before[first] < 0) {
      int one = reached.remove();
      for (int next = 0; next < before.length; next++) {
        Step step = steps[one][next];
        boolean isStep = step != null && (isTimed || step.reason() != Reason.ENDED_BEFORE);
        if (isStep && before[next] < 0) {
          before[next] = one;
          reached.add(next);
        }
      }
    }
    var cycle = new ArrayDeque<Step>();
    for (int to = first; before[first] >= 0 && (cycle.isEmpty() || to != first); to = before[to]) {
      cycle.addFirst(Objects.requireNonNull(steps[before[to]][to]));
    }
    return List.copyOf(cycle);
  }

  /** Returns the dependency that orders {@code a} before {@code b}, if there is one. */
  private Optional<Step> step(WitnessTransaction a, WitnessTransaction b) {
    return saw(a, b)
        .or(() -> missed(a, b))
        .or(() -> overwrote(a, b))
        .or(() ->
            a.end() < b.begin()
                ? a.before(Reason.ENDED_BEFORE, a.who() + " completed before " + b.who() + " began")
                : Optional.empty());
  }

  private static Optional<Step> saw(WitnessTransaction a, WitnessTransaction b) {
    return a.writes().stream()
        .filter(write -> b.reads().stream().anyMatch(read -> read.shows(write)))
        .findFirst()
        .flatMap(write -> a.before(Reason.SAW, b.who() + " saw " + a.who() + "'s " + write.text()));
  }

  private static Optional<Step> missed(WitnessTransaction a, WitnessTransaction b) {
    return b.writes().stream()
        .filter(write -> a.reads().stream().anyMatch(read -> isBefore(read, write, b)))
        .findFirst()
        .flatMap(write ->
            a.before(Reason.MISSED, a.who() + " did not see " + b.who() + "'s " + write.text()));
  }

  /** Returns whether a read saw a key as it was before a write. Lists grow; values are replaced. */
  private static boolean isBefore(Access read, Access write, WitnessTransaction writer) {
    if (!read.key().equals(write.key()) || read.shows(write)) {
      return false;
    }
    return write.isAppended()
        || read.value() == null
        || writer.reads().stream().anyMatch(read::equals);
  }

  private Optional<Step> overwrote(WitnessTransaction a, WitnessTransaction b) {
    for (Access first : a.writes()) {
      for (Access second : b.writes()) {
        boolean isBehind =
            all.stream().flatMap(one -> one.reads().stream()).anyMatch(r -> r.has(first, second));
        if (isBehind) {
          return a.before(
              Reason.OVERWROTE,
              b.who() + "'s " + second.text() + " comes after " + a.who() + "'s " + first.text());
        }
      }
    }
    return Optional.empty();
  }
}
