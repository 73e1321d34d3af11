package dev.ordeal.results.report.internal;

import dev.ordeal.results.report.internal.page.HtmlPage;
import dev.ordeal.results.run.RunSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Renders the runs of a store as an HTML index that links to their reports, or as Markdown for CI.
 */
public final class StorePage {
  /** The file name of the index in the store's root directory. */
  public static final String FILE = "index.html";

  private static final List<String> SCRIPTS = List.of("elements.js", "store.js");

  private static final int WORDS = 300;
  private static final HtmlPage PAGE = HtmlPage.of("store.html", SCRIPTS);

  private StorePage() {}

  /** Returns the HTML index. Its links are relative to the store's root directory. */
  public static String render(List<RunSummary> runs) {
    return PAGE.render(
        "Ordeal: runs", markdown(runs), runs.stream().map(StorePage::plain).toList());
  }

  private static Map<String, @Nullable Object> plain(RunSummary run) {
    var data = new LinkedHashMap<String, @Nullable Object>();
    data.put("trial", run.trial());
    data.put("time", run.time());
    data.put("outcome", run.outcome());
    data.put("seed", number(run.seed()));
    data.put("operations", number(run.operations()));
    data.put("faults", number(run.faults()));
    data.put("seconds", run.length().map(length -> length.toMillis() / 1000.0).orElse(null));
    data.put("anomaly", ValueText.escape(run.anomaly(), WORDS));
    return data;
  }

  /** Returns a number as a string, because a seed may exceed JavaScript's integer range. */
  private static String number(OptionalLong number) {
    return number.isPresent() ? Long.toString(number.getAsLong()) : "";
  }

  /**
   * Returns a Markdown summary: the number of runs per outcome, and a table of the runs that are
   * not valid, with the commands that reproduce them.
   */
  public static String markdown(List<RunSummary> runs) {
    var counts = new LinkedHashMap<String, Integer>();
    runs.forEach(run -> counts.merge(run.outcome(), 1, Integer::sum));
    var words = new ArrayList<String>();
    counts.forEach((outcome, count) -> words.add(count + " " + outcome));
    var text = new StringBuilder();
    text.append("**").append(runs.size()).append(runs.size() == 1 ? " run" : " runs");
    text.append(words.isEmpty() ? "" : ": " + String.join(", ", words)).append("**\n");
    List<RunSummary> wrong = runs.stream().filter(run -> !run.outcome().equals("valid")).toList();
    if (!wrong.isEmpty()) {
      text.append("\n| trial | outcome | reproduce |\n|---|---|---|\n");
    }
    for (RunSummary run : wrong) {
      String why = run.anomaly().isEmpty() ? "" : ": " + code(run.anomaly());
      text.append(
          "| %s | %s%s | %s |%n"
              .formatted(code(run.trial()), run.outcome(), why, code(run.again())));
    }
    return text.toString();
  }

  /** Formats untrusted text as a code span that cannot inject Markdown or end a table cell. */
  private static String code(String text) {
    String safe = ValueText.escape(text, WORDS).replace("`", "'").replace("|", "\\|");
    return safe.isEmpty() ? "" : "`" + safe + "`";
  }
}
