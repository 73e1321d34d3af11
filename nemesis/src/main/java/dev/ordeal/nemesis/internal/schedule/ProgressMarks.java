package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The nemesis for operations that inject no fault, and only record the progress of a fault plan in
 * the history, such as the start of a phase.
 */
public final class ProgressMarks implements Nemesis {
  /** A phase begins. */
  public static final String PHASE = "phase";

  /** The plan begins to wait for a trigger. */
  public static final String WATCH = "watch";

  /** The plan stops waiting for a trigger. */
  public static final String UNWATCH = "unwatch";

  /** A trigger has fired. */
  public static final String HIT = "hit";

  /** A turn of a cycle is skipped, because its previous fault is still being healed. */
  public static final String SKIP = "skip";

  /** The plan lists the faults that it must inject before the trial ends. */
  public static final String AGENDA = "agenda";

  @Override
  public Set<String> fs() {
    return Set.of(PHASE, HIT, SKIP, AGENDA);
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) {
    return op.value();
  }

  @Override
  public void heal(Cluster cluster) {}
}
