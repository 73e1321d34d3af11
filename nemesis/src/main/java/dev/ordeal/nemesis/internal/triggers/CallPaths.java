package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.PointName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The ways in which the application reaches one call site. A helper such as {@code save(file)} may
 * be safe for one caller and not for another, so a call with a line that no earlier call had on its
 * stack begins a path, which is a point of its own. A call belongs to the last path whose line it
 * has, or else to the first.
 */
final class CallPaths {
  private static final int MOST_PATHS = 6;

  private final PointName site;
  private final Set<String> seen;

  /** The line that distinguishes each path. It is empty for the first. */
  private final List<String> lines = new ArrayList<>(List.of(""));

  CallPaths(PointName site, List<String> firstCallers) {
    this.site = site;
    this.seen = new HashSet<>(firstCallers);
  }

  /** Returns the point to which a call belongs, which may be a new one. */
  PointName pointOf(List<String> callers) {
    if (lines.size() < MOST_PATHS) {
      callers.stream().filter(line -> !seen.contains(line)).findFirst().ifPresent(lines::add);
      seen.addAll(callers);
    }
    return site.via(lines.stream().filter(callers::contains).reduce("", (any, later) -> later));
  }

  /** Returns the lines whose calls belong to later paths than that of the point. */
  List<String> linesAfter(PointName point) {
    return List.copyOf(lines.subList(lines.indexOf(point.caller()) + 1, lines.size()));
  }
}
