package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.Op;
import dev.ordeal.results.report.internal.text.NemesisOpText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts faults to data for the HTML report: their times, descriptions and target nodes. */
final class PageFaults {
  private static final int WORDS = 200;

  private PageFaults() {}

  static List<Map<String, @Nullable Object>> of(
      List<AppliedFault> faults,
      List<AppliedFault> blamed,
      List<String> nodes,
      UnaryOperator<String> names) {
    return faults.stream().map(fault -> one(fault, blamed.contains(fault), nodes, names)).toList();
  }

  private static Map<String, @Nullable Object> one(
      AppliedFault fault, boolean isBlamed, List<String> nodes, UnaryOperator<String> names) {
    Op injected = fault.injection();

    var data = new LinkedHashMap<String, @Nullable Object>();
    data.put("f", names.apply(fault.kind()));
    data.put("text", NemesisOpText.done(injected, WORDS));
    data.put("seen", NemesisOpText.of(fault, 2 * WORDS));
    data.put("from", PageOps.micros(fault.began().time()));
    data.put("to", fault.isHealed() ? PageOps.micros(fault.healed().time()) : null);
    data.put("bit", !fault.isIneffective());
    data.put("nodes", fault.targets().nodes().stream().filter(nodes::contains).distinct().toList());
    data.put("blamed", isBlamed);
    return data;
  }
}
