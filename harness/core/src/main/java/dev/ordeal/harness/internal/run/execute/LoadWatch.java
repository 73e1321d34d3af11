package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.facts.LoadEnd;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.PartFunctions;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.Map;

/** Notices when the workload's generator, or one of its parts, ends during the main phase. */
final class LoadWatch {
  private final HistoryBuilder history;
  private final Map<String, Long> parts = new HashMap<>();
  private int whole = -1;

  LoadWatch(HistoryBuilder history) {
    this.history = history;
  }

  /** Returns a generator with the same operations, which this watches. */
  Generator watch(Generator load) {
    return new Watched(load);
  }

  boolean hasEnded() {
    return whole >= 0;
  }

  LoadEnd end() {
    return new LoadEnd(whole, Map.copyOf(parts));
  }

  private void noteEnded(String f) {
    parts.put(f, (long) history.size());
  }

  private final class Watched implements Generator {
    private final Generator load;

    Watched(Generator load) {
      this.load = load;
    }

    @Override
    public Next next(Context context) {
      Next next = PartFunctions.watching(LoadWatch.this::noteEnded, () -> load.next(context));
      if (!(next instanceof Exhausted)) {
        whole = -1;
      } else if (!hasEnded()) {
        whole = history.size();
      }
      return next.withRest(this::with);
    }

    @Override
    public Generator update(Context context, Op event) {
      return with(load.update(context, event));
    }

    private Generator with(Generator changed) {
      return changed == load ? this : new Watched(changed);
    }
  }
}
