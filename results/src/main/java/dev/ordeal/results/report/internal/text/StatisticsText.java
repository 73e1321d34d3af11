package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.results.report.internal.PhaseText;
import dev.ordeal.results.report.internal.RecoveryText;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.internal.JudgedPart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Formats the statistics of a run. */
public final class StatisticsText {
  private static final int VALUE_WIDTH = 80;
  private static final String CONFIRMED_BY = "confirmed-by";

  private StatisticsText() {}

  /** Returns the texts by label. A text is empty if nothing was measured. */
  public static Map<String, String> of(Conclusion conclusion, UnaryOperator<String> faultNames) {
    var texts = new LinkedHashMap<String, String>();
    Optional<Verdict> verdict = conclusion.verdict();
    texts.put("checks", verdict.map(StatisticsText::checks).orElse(""));
    texts.put("statistics", verdict.map(StatisticsText::statistics).orElse(""));
    verdict.flatMap(Recovery::in).ifPresent(one -> texts.putAll(RecoveryText.all(one, faultNames)));
    texts.put("metrics", MetricText.text(conclusion.figures()));
    texts.put("phases", PhaseText.text(conclusion.phases()));
    return texts;
  }

  public static String checks(Verdict verdict) {
    var texts = new ArrayList<String>();
    for (Map.Entry<String, Verdict> part : verdict.parts().entrySet()) {
      texts.add(part.getKey() + " " + part.getValue().validity().name().toLowerCase(Locale.ROOT));
    }
    return String.join(", ", texts);
  }

  /** Names the checks that confirmed a violation; empty if the verdict names none. */
  public static String confirmation(Verdict verdict) {
    var checks = new LinkedHashSet<String>();
    addConfirming(verdict, checks);
    return checks.isEmpty() ? "" : CONFIRMED_BY + " " + String.join(", ", checks);
  }

  private static void addConfirming(Verdict verdict, Set<String> checks) {
    if (verdict.validity() == Verdict.Validity.INVALID
        && verdict.stats().get(CONFIRMED_BY) instanceof String check) {
      checks.add(ValueText.of(check, VALUE_WIDTH));
    }
    for (Verdict part : verdict.parts().values()) {
      addConfirming(part, checks);
    }
  }

  /**
   * Formats the statistics of a verdict, or else of its parts. Zeros and lists are omitted. A
   * statistic that several parts have is shown once if they agree, and else with each part's name.
   */
  public static String statistics(Verdict verdict) {
    var checksByValue = new LinkedHashMap<String, Map<String, List<String>>>();
    collect(verdict, "", checksByValue);
    var texts = new ArrayList<String>();
    checksByValue.forEach((name, values) ->
        values.forEach((value, checks) -> {
          String source = values.size() == 1 ? "" : " (" + String.join(", ", checks) + ")";
          texts.add(name + " " + value + source);
        }));
    return String.join(", ", texts);
  }

  /** Adds the name of a check under the name and the value of each of its statistics. */
  private static void collect(
      Verdict verdict, String check, Map<String, Map<String, List<String>>> checksByValue) {
    boolean hasOwn = false;
    for (String name : verdict.stats().keySet()) {
      Object value = verdict.stats().get(name);
      boolean isZero = value instanceof Number number && number.longValue() == 0;
      if (!isZero
          && !Recovery.isStat(name)
          && !JudgedPart.isStat(name)
          && !(value instanceof List)) {
        hasOwn = true;
        checksByValue
            .computeIfAbsent(name, first -> new LinkedHashMap<>())
            .computeIfAbsent(ValueText.of(value, VALUE_WIDTH), first -> new ArrayList<>())
            .add(check);
      }
    }
    if (!hasOwn) {
      verdict.parts().forEach((name, part) -> collect(part, name, checksByValue));
    }
  }
}
