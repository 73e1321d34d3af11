package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A log line that must never appear.
 *
 * @param pattern is searched for in each line
 * @param nodes the nodes or services whose logs must not have it; an empty list stands for all
 */
public record ForbiddenLine(Pattern pattern, List<String> nodes) {
  /** Returns a site that tells a backend whose logs are searched for some lines. */
  public static Site announce(List<ForbiddenLine> lines, Site site) {
    var searched = new WholeLogs.Searched(lines.stream().map(ForbiddenLine::nodes).toList());
    return lines.isEmpty() ? site : site.with(WholeLogs.Searched.class, searched);
  }
}
