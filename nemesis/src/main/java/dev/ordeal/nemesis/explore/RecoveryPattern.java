package dev.ordeal.nemesis.explore;

import dev.ordeal.nemesis.Timeline.Step;
import java.util.List;
import java.util.Optional;

/**
 * The kinds of simulated run whose faults strike while the system recovers from an earlier fault.
 * Such a run has no streams of faults, and its pattern decides its length and its load.
 */
enum RecoveryPattern {
  /** See {@link Interruption}. */
  INTERRUPTION(0.15, 0.4, 150),
  /** See {@link Restarts}. */
  RESTARTS(0.08, 0.2, 150),
  /** See {@link Rotation}. An absent node must miss so much that it needs a snapshot. */
  ROTATION(0.14, 0.4, 400);

  /** The ratio of the longest run to the shortest, and of the most operations to the fewest. */
  private static final double SPREAD = 4;

  private final double share;
  private final double leastRelativeTime;
  private final double fewestOperations;

  RecoveryPattern(double share, double leastRelativeTime, double fewestOperations) {
    this.share = share;
    this.leastRelativeTime = leastRelativeTime;
    this.fewestOperations = fewestOperations;
  }

  /**
   * Returns the pattern of a run, if it has one. A pattern that does not fit the system or its
   * fault model leaves its share of the runs to the next one.
   */
  static Optional<RecoveryPattern> choose(Profile profile, Draws style) {
    double choice = style.between(0, 1);
    for (RecoveryPattern pattern : values()) {
      choice -= pattern.share;
      if (choice < 0 && pattern.isPossible(profile)) {
        return Optional.of(pattern);
      }
    }
    return Optional.empty();
  }

  private boolean isPossible(Profile profile) {
    var layout = profile.layout();
    // The words "leader" and "rest" would include exempt nodes.
    return layout.isSimulated()
        && !profile.isSparse()
        && !layout.hasExempt()
        && layout.size() >= 3
        && profile.affectsAll(FaultClass.PARTITION)
        && switch (this) {
          case INTERRUPTION -> profile.hasElections();
          case ROTATION -> true;
          case RESTARTS -> !profile.crashesOfAnyNode().isEmpty();
        };
  }

  /** Returns the length of a run, as a multiple of the user's own. */
  double relativeTime(Draws style) {
    return style.size(leastRelativeTime, SPREAD * leastRelativeTime);
  }

  /** Returns the number of client operations of a run. */
  double operations(Draws style) {
    return style.magnitude(fewestOperations, SPREAD * fewestOperations);
  }

  /** Returns the steps for a run of this number of seconds. */
  List<Step> during(double time, Profile profile, Draws draws) {
    var style = new Draws(profile.streamSeeds().get(0));
    return switch (this) {
      case INTERRUPTION -> new Interruption(profile, style, draws).during(time);
      case ROTATION -> new Rotation(profile, style, draws).during(time);
      case RESTARTS -> new Restarts(profile, style, draws).during(time);
    };
  }
}
