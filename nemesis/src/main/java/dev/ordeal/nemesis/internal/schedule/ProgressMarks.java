package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Nemesis ops that do nothing but tell, in the history, how far the plan has come. */
public final class ProgressMarks implements Nemesis {
  /** A phase begins. */
  public static final String PHASE = "phase";

  /** A trigger is waited for. */
  public static final String WATCH = "watch";

  /** A trigger is waited for no more. */
  public static final String UNWATCH = "unwatch";

  /** What a trigger waits for has happened. */
  public static final String HIT = "hit";

  /** A turn of a cycle is skipped, because its previous fault is still being healed. */
  public static final String SKIP = "skip";

  @Override
  public Set<String> fs() {
    return Set.of(PHASE, HIT, SKIP);
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) {
    return op.value();
  }

  @Override
  public void heal(Cluster cluster) {}
}
