package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Verdict;
import java.util.List;

/**
 * The result of a rule that has doubts, before the judge has weighed them.
 *
 * @param found the anomalies and findings
 */
public record Ruling(Verdict found, List<Doubt> doubts) {
  /** Creates a ruling without doubts. */
  public Ruling(Verdict found) {
    this(found, List.of());
  }
}
