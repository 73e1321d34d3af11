package dev.ordeal.checkers.linearizable.internal.collections;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides linearizability of queues with unique values in linear time, by looking for the
 * violations identified by Henzinger, Sezgin and Vafeiadis ("Aspect-oriented linearizability
 * proofs", CONCUR 2013). Bouajjani, Emmi, Enea and Hamza showed that there are no others ("On
 * reducing linearizability to state reachability", ICALP 2015).
 *
 * <p>This description uses the notation of {@link Items}. An <i>item</i> is a value, which is put
 * (inserted) during {@code [a, b)} and taken (removed) during {@code [c, d)}. Its <i>zone</i>
 * {@code [b, c)} is the time in which it is certainly present. A <i>cut</i> is a moment between two
 * consecutive events of the history.
 *
 * <p>In these terms, a history is not linearizable if and only if a value is taken twice or before
 * it is put, or
 *
 * <ul>
 *   <li>some {@code x} is put before {@code y} and {@code y} is taken before {@code x}: {@code b_x
 *       <= a_y} and {@code d_y <= c_x}; or
 *   <li>the zones of some items cover all cuts of an empty take (one that found nothing).
 * </ul>
 *
 * <p>Otherwise the algorithm builds an order. For each empty take, choose its first cut {@code t}
 * that no zone covers. An item with {@code c <= t} lies entirely before that cut, and any other
 * item entirely after it: {@code c > t} implies {@code b > t}, because {@code t} is not in the
 * zone. The chosen cuts thus partition the items. The first condition is unchanged within a part,
 * because its inequalities compare ranks on the same side.
 *
 * <p>Within a part, let {@code u} have the least {@code b} and {@code v} the least {@code d}. If
 * {@code c_u < d_v}, no item has to be put or taken before {@code u}, so {@code u} is next in the
 * queue. Otherwise {@code v} must be taken before {@code u}, so the first condition gives {@code
 * a_v < b_u}, and {@code v} is next. The remaining items again form a part. In the resulting order,
 * the i-th item is put at the greatest {@code a} so far and taken at the greatest {@code c} or
 * {@code a} so far. No later item has to come before it, so these cuts are below its {@code b} and
 * {@code d}. Both increase along the order, and puts precede takes within a cut, so the queue is
 * first in, first out.
 *
 * <p><b>Indeterminate takes.</b> Sort the <i>leftover</i> items, which no completed take returned,
 * by {@code b}, and the indeterminate takes by invocation. The i-th item may then be assigned to
 * the i-th take, with {@code d = never}. To see this, consider any linearization. An indeterminate
 * take that it omits can be added at its end. Suppose that leftover {@code x} is queued before
 * leftover {@code y} although {@code b_y < b_x}. Then the put and take of {@code x} can be moved to
 * just after those of {@code y}: the put stays within its interval, because it moves to a cut below
 * {@code b_y}; the take has no deadline; and no other operation is affected. (If only {@code x} is
 * taken, its take can take {@code y} instead, at the very end.) So the leftover items are queued by
 * {@code b}, a prefix of them is taken in that order, and the takes can be swapped until they are
 * in invocation order.
 */
public final class HenzingerSezginVafeiadis implements Algorithm {

  @Override
  public String name() {
    return "henzinger-sezgin-vafeiadis";
  }

  @Override
  public Decision decide(Problem problem, Intervals order, Model<?> model) {
    var reader = new ItemReader(problem, order, model);
    return reader.objection().orElseGet(() -> new Run(reader.items()).decide());
  }

  private static final class Run {
    private final Items items;

    /** The items that no completed take returned, sorted by {@code b}. */
    private final int[] left;

    /** Per empty take the cut chosen for it, and per cut whether it was chosen. */
    private final int[] cutOf;

    private final boolean[] isChosen;

    /** The items queued so far, in queue order. */
    private final int[] queue;

    private final boolean[] isQueued;

    /** The linearization built so far. */
    private final int[] built;

    private int builtSize;

    Run(Items items) {
      this.items = items;
      left = items.left();
      cutOf = new int[items.empties.length];
      isChosen = new boolean[items.never + 1];
      queue = new int[items.size()];
      isQueued = new boolean[items.size()];
      built = new int[2 * items.size() + cutOf.length];
    }

    Decision decide() {
      for (int i = 0; i < Math.min(left.length, items.unseenTakes.length); i++) {
        items.giveTo(items.unseenTakes[i], left[i], items.never);
      }
      int covered = chooseCuts();
      return covered >= 0 ? falseEmpty(items.empties[covered]) : build();
    }

    /** Chooses a cut for each empty take. Returns the first take that has no free cut, or -1. */
    private int chooseCuts() {
      int[] free = firstFree();
      for (int i = 0; i < cutOf.length; i++) {
        cutOf[i] = free[items.begin(items.empties[i])];
        if (cutOf[i] >= items.end(items.empties[i])) {
          return i;
        }
        isChosen[cutOf[i]] = true;
      }
      return -1;
    }

    /** Returns, for each cut, the first cut at or after it that no zone covers. */
    private int[] firstFree() {
      int[] covering = new int[items.never + 1];
      for (int item = 0; item < items.size(); item++) {
        if (items.b[item] < items.c[item]) {
          covering[items.b[item]]++;
          covering[items.c[item]]--;
        }
      }
      for (int cut = 1; cut < items.never; cut++) {
        covering[cut] += covering[cut - 1];
      }
      int free = items.never;
      for (int cut = items.never; cut >= 0; cut--) {
        free = covering[cut] == 0 && cut < items.never ? cut : free;
        covering[cut] = free;
      }
      return covering;
    }

    private Decision build() {
      int[] partAt = new int[isChosen.length];
      for (int cut = 1; cut < partAt.length; cut++) {
        partAt[cut] = partAt[cut - 1] + (isChosen[cut - 1] ? 1 : 0);
      }
      int parts = partAt[items.never] + 1;
      int[] part = Arrays.stream(items.c).map(c -> partAt[c]).toArray();
      int[] byB = CountingSort.by(part, parts, CountingSort.by(items.b, items.never + 1));
      int[] byD = CountingSort.by(part, parts, CountingSort.by(items.d, items.never + 2));
      int[] emptyPart = Arrays.stream(cutOf).map(cut -> partAt[cut]).toArray();
      int[] empties = CountingSort.by(emptyPart, parts);
      int empty = 0;
      for (int from = 0, to = 0, now = 0; now < parts; from = to, now++) {
        while (to < byB.length && part[byB[to]] == now) {
          to++;
        }
        var pair = enqueue(byB, byD, from, to);
        if (pair.isPresent()) {
          return pair.get();
        }
        merge(from, to);
        while (empty < empties.length && emptyPart[empties[empty]] == now) {
          built[builtSize++] = items.empties[empties[empty++]];
        }
      }
      return new Ordered(Arrays.copyOf(built, builtSize), items.steps());
    }

    /** Queues the items of a part, or returns a refutation that names two conflicting items. */
    private Optional<Decision> enqueue(int[] byB, int[] byD, int from, int to) {
      for (int size = from, i = from, j = from; size < to; size++) {
        while (isQueued[byB[i]]) {
          i++;
        }
        while (isQueued[byD[j]]) {
          j++;
        }
        int next = byB[i];
        if (items.c[next] >= items.d[byD[j]]) {
          next = byD[j];
          if (items.a[next] >= items.b[byB[i]]) {
            return Optional.of(outOfOrder(byB[i], next));
          }
        }
        isQueued[next] = true;
        queue[size] = next;
      }
      return Optional.empty();
    }

    /** Merges puts and takes of a part by the cuts where they happen. */
    private void merge(int from, int to) {
      int[] takeCut = new int[to - from];
      int latest = -1;
      for (int i = from; i < to; i++) {
        latest = Math.max(latest, Math.max(items.a[queue[i]], items.c[queue[i]]));
        takeCut[i - from] = latest;
      }
      int putCut = from < to ? items.a[queue[from]] : 0;
      for (int i = from, j = from; j < to; ) {
        if (i < to && putCut <= takeCut[j - from]) {
          built[builtSize++] = items.put[queue[i++]];
          putCut = i < to ? Math.max(putCut, items.a[queue[i]]) : putCut;
        } else {
          if (items.isTaken(queue[j])) {
            built[builtSize++] = items.take[queue[j]];
          }
          j++;
        }
      }
    }

    private Decision outOfOrder(int first, int second) {
      String because =
          "%s is inserted before %s, but %s is removed before %s can have been removed"
              .formatted(
                  items.value(first), items.value(second), items.value(second), items.value(first));
      return new Refuted("out-of-order", because, witness(first, second), items.steps());
    }

    private Decision falseEmpty(int empty) {
      int[] cover = items.cover(empty);
      return items.falseEmpty(empty, cover, witness(cover));
    }

    /**
     * Returns the operations of the given items. A leftover item brings along all earlier leftover
     * items and indeterminate takes, so that it is assigned the same take, or none, when the
     * witness is checked on its own.
     */
    private int[] witness(int... some) {
      int given = Math.min(left.length, items.unseenTakes.length);
      int[] place = new int[items.size()];
      Arrays.fill(place, -1);
      for (int i = 0; i < left.length; i++) {
        place[left[i]] = Math.min(i, given);
      }
      int last = Arrays.stream(some).map(item -> place[item]).max().orElse(-1);
      if (given == 0 || last < 0) {
        return items.operations(Arrays.stream(some));
      }
      var seen = Arrays.stream(some).filter(item -> place[item] < 0);
      return items.operations(IntStream.concat(Arrays.stream(left, 0, last + 1), seen));
    }
  }
}
