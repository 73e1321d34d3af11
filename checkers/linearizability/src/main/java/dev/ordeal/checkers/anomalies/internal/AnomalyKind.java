package dev.ordeal.checkers.anomalies.internal;

import java.util.List;

/**
 * The description of one kind of anomaly.
 *
 * @param topic the heading under which it is listed
 * @param name the name that checkers report, in kebab case
 * @param formalName its name in the literature, such as {@code G1a}; empty if there is none
 * @param meaning what the anomaly means, as a lower-case clause
 * @param causes its usual causes, the most likely first
 * @param alsoCalled its former names, and its names in other tools
 */
public record AnomalyKind(
    String topic,
    String name,
    String formalName,
    String meaning,
    String causes,
    List<String> alsoCalled) {

  /** Creates a description with an immutable copy of {@code alsoCalled}. */
  public AnomalyKind {
    alsoCalled = List.copyOf(alsoCalled);
  }

  /** Returns the meaning, followed by the formal name in parentheses if there is one. */
  public String explained() {
    return formalName.isEmpty() ? meaning : meaning + " (" + formalName + ")";
  }
}
