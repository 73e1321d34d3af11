package dev.ordeal.nemesis.internal.triggers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Chooses the moments at which the turns of one experiment crash a node that catches up, so that
 * each step of its disk gets a crash before it and one after it. A step is known by its kind, such
 * as {@code sync snapshot.*}, and by how often that kind has occurred in its turn. Its position
 * would not do, because the number of other steps before it differs between turns.
 */
public final class CatchUpSweep {
  /**
   * How many steps of one kind count after the node's first traffic. Later ones cannot be told from
   * its ordinary work, which never ends.
   */
  static final int REPEATS = 4;

  private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");
  private static final String UNKNOWN = "a step on a new file";

  private final Set<String> crashed = new HashSet<>();
  private final Set<String> kinds = new HashSet<>();

  /** The kinds that were first met after a number of steps that count. */
  private final Map<Integer, Set<String>> firstMet = new HashMap<>();

  /** What a turn does with a waiting step. */
  enum Choice {
    CRASH,
    PASS,
    /** Passes a step that does not show that the catch-up continues. */
    PASS_ROUTINE
  }

  /** Creates a sweep that has not crashed the node yet. */
  public CatchUpSweep() {}

  /** Follows the steps of one catch-up. */
  final class Turn {
    private final Map<String, Integer> counts = new HashMap<>();
    private final Map<String, Integer> sinceTraffic = new HashMap<>();
    private List<String> previous = List.of();
    private int position;

    /**
     * Decides on the next step.
     *
     * @param changes what it changes, as the disk describes it
     */
    Choice next(List<String> changes, boolean followsTraffic) {
      var steps = new ArrayList<String>();
      synchronized (CatchUpSweep.this) {
        for (String kind : kindsOf(changes)) {
          int count = counts.merge(kind, 1, Integer::sum);
          if (sinceTraffic.merge(kind, followsTraffic ? 1 : 0, Integer::sum) <= REPEATS) {
            steps.add(kind + " #" + count);
          }
        }
        boolean isNew = mark("after ", previous);
        isNew |= mark("before ", steps);
        previous = steps;
        position += steps.isEmpty() ? 0 : 1;
        return isNew ? Choice.CRASH : steps.isEmpty() ? Choice.PASS_ROUTINE : Choice.PASS;
      }
    }

    private boolean mark(String side, List<String> steps) {
      return crashed.addAll(steps.stream().map(side::concat).toList());
    }

    /**
     * A file with a random name would be new in every turn, and so keep the sweep at its step. Such
     * a name takes the place of another new one, which has not recurred.
     */
    private List<String> kindsOf(List<String> changes) {
      var named = changes.stream().map(one -> NUMBER.matcher(one).replaceAll("*")).toList();
      var novel = new HashSet<>(named);
      novel.removeAll(kinds);
      Set<String> earlier = kinds.addAll(novel) ? firstMet.put(position, novel) : null;
      boolean isRandom = earlier != null && Collections.disjoint(earlier, counts.keySet());
      return named.stream()
          .map(kind -> isRandom && novel.contains(kind) ? UNKNOWN : kind)
          .distinct()
          .toList();
    }
  }
}
