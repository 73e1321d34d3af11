package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Verdict;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of checking a stored run again, which may cover only some of its checks.
 *
 * @param original the verdict of the trial
 */
public record RepeatedCheck(Verdict original, Verdict checked) {
  /**
   * Returns the checks of the trial that the result lacks: a trial may add checkers to the one that
   * it stores by name.
   */
  public Map<String, Verdict> notRepeated() {
    var parts = leaves(original);
    parts.keySet().removeAll(leaves(checked).keySet());
    return parts;
  }

  /**
   * Adds to the result the checks that were not repeated, if only they found something that counted
   * in the trial. Their stored results still hold, because a checker is a function of the history.
   */
  public Verdict completed(String checkerName) {
    Set<String> lost = objections(original);
    lost.removeAll(objections(checked));
    Map<String, Verdict> parts = notRepeated();
    // A composed verdict may put the name of a part before that part's reason.
    parts
        .values()
        .removeIf(check ->
            objections(check).stream()
                .noneMatch(own -> lost.stream().anyMatch(one -> one.endsWith(own))));
    Optional<String> name = nameInTrial();
    if (parts.isEmpty() && name.isEmpty()) {
      return checked;
    }
    parts.put(
        name.orElse(parts.containsKey(checkerName) ? checkerName + "-rechecked" : checkerName),
        checked);
    return Verdict.compose(parts).withStats(checked.stats());
  }

  /**
   * Returns the part of the trial's verdict that found the same, because codes contain its name.
   */
  private Optional<String> nameInTrial() {
    Set<String> found = objections(checked);
    return original.parts().entrySet().stream()
        .filter(part -> !found.isEmpty() && objections(part.getValue()).equals(found))
        .map(Map.Entry::getKey)
        .filter(name -> !checked.parts().containsKey(name))
        .findFirst();
  }

  /** Findings count by their text, because their code depends on the name of the enclosing part. */
  private static Set<String> objections(Verdict verdict) {
    var all = new HashSet<>(verdict.counts().keySet());
    VerdictPolicy.findings(verdict).forEach(finding -> all.add(finding.text()));
    return all;
  }

  private static Map<String, Verdict> leaves(Verdict verdict) {
    var leaves = new LinkedHashMap<String, Verdict>();
    verdict
        .parts()
        .forEach((name, part) ->
            leaves.putAll(part.parts().isEmpty() ? Map.of(name, part) : leaves(part)));
    return leaves;
  }
}
