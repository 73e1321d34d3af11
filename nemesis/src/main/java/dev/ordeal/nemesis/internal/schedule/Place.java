package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.InjectionId;
import java.util.List;
import java.util.stream.Stream;

/**
 * The position of a sub-plan within a fault plan that is composed of several plans.
 *
 * @param path the path from the whole plan to this part, which makes the ids of injections unique
 * @param attempts how often one turn of this part may inject a fault that does not take effect
 */
public record Place(List<String> path, int attempts) {
  /** The attempts of a part for whose end another part waits. */
  private static final int AWAITED = 5;

  /** The position of the whole plan. */
  static final Place WHOLE = new Place(List.of(), Integer.MAX_VALUE);

  /** Returns the position of a nested part. */
  public Place at(String part) {
    return new Place(Stream.concat(path.stream(), Stream.of(part)).toList(), attempts);
  }

  /** Returns the position of a plan in a list of plans, counted from 0. */
  public Place at(int index) {
    return at(String.valueOf(index + 1));
  }

  /** Returns the name of the part at this position, which all its injections match. */
  InjectionId name(String words) {
    return InjectionId.of(words, path);
  }

  /** Returns this position, marked as a part whose end another part waits for. */
  Place awaited() {
    return new Place(path, Math.min(attempts, AWAITED));
  }

  /** Returns the id of an injection. */
  public InjectionId id(String words, long turn) {
    return id(words, turn, 0);
  }

  /**
   * Returns the id of an injection that follows {@code tries} earlier attempts in the same turn.
   */
  InjectionId id(String words, long turn, int tries) {
    return at((turn + 1) + (tries == 0 ? "" : ", try " + (tries + 1))).name(words);
  }

  /** Returns the id of the step at this position, which contains its injections. */
  public InjectionId step() {
    return name("step");
  }
}
