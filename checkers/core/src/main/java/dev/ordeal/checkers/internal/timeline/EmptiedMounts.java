package dev.ordeal.checkers.internal.timeline;

import java.util.List;

/** Names the tmpfs mounts that a run's faults emptied, which may be why it has not passed. */
public final class EmptiedMounts {
  private EmptiedMounts() {}

  /** Returns one sentence, or none if no fault ended a container with such a mount. */
  public static List<String> sentences(FaultTimeline timeline) {
    var mounts =
        timeline.faults().stream()
            .flatMap(fault -> fault.impact().emptied().stream())
            .distinct()
            .sorted()
            .toList();
    return mounts.isEmpty()
        ? List.of()
        : List.of(
            ("Each restart empties the tmpfs at %s. If it holds data, remove that mount (withTmpFs,"
                    + " or tmpfs in Compose), or declare exemptFromFaults().")
                .formatted(String.join(", ", mounts)));
  }
}
