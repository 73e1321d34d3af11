package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Limits the reads of a check between two faults, so that it costs no more at the end of a list
 * than at its beginning. The final phase reads everything.
 */
final class ReadSample {
  /** A check repeats at least this many reads of earlier ones. */
  private static final int FEWEST = 100;

  private ReadSample() {}

  /**
   * Returns the reads that no earlier check had, and as many others. Half of those are the last,
   * whose keys may still have been in use, and half are spread over the rest.
   */
  static List<FinalRead> of(List<FinalRead> all, History history) {
    var earlier = new HashSet<List<@Nullable Object>>();
    for (PassedCheck check : PassedCheck.in(history)) {
      IntStream.range(check.began(), check.ended())
          .filter(at -> history.type(at) == Op.Type.INVOKE)
          .forEach(at -> earlier.add(Arrays.asList(history.f(at), history.value(at))));
    }
    var byAge =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    read -> earlier.contains(Arrays.asList(read.op().f(), read.op().value()))));
    var sample = new ArrayList<>(byAge.getOrDefault(false, List.of()));
    List<FinalRead> old = byAge.getOrDefault(true, List.of());
    int half = Math.max(FEWEST, sample.size()) / 2;
    int rest = Math.max(0, old.size() - half);
    sample.addAll(old.subList(rest, old.size()));
    int spread = Math.min(half, rest);
    IntStream.range(0, spread).forEach(i -> sample.add(old.get((int) ((long) i * rest / spread))));
    return sample;
  }
}
