package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.util.List;
import java.util.stream.Stream;

/** Decides which nodes must keep no log line in a buffer. */
public final class SearchedLogs {
  private SearchedLogs() {}

  /** Returns a site that tells a backend whose logs a trial searches. */
  public static Site announce(List<ForbiddenLine> lines, ExperimentOptions options, Site site) {
    Stream<List<String>> all = options.reaction().snapshotLine().stream().map(_ -> List.of());
    var selections = Stream.concat(lines.stream().map(ForbiddenLine::nodes), all).toList();
    return selections.isEmpty()
        ? site
        : site.with(WholeLogs.Searched.class, new WholeLogs.Searched(selections));
  }
}
