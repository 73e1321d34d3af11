package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The links whose proxies were disturbed during a run. The history of a custom fault does not name
 * them.
 *
 * @param unused those of each custom fault on none of whose links traffic was seen, unless its
 *     probe accounts for that
 */
public record DisturbedProxies(List<Link> links, List<Link> unused) {
  private static final String KEY = "disturbed-links";
  private static final String UNUSED = "unused-custom-links";

  /** Returns those of a run. Runs before format 11 have none. */
  public static DisturbedProxies in(RecordedFacts recorded) {
    return new DisturbedProxies(read(recorded, KEY), read(recorded, UNUSED));
  }

  private static List<Link> read(RecordedFacts recorded, String key) {
    return PlainFields.lenient(recorded.measurements())
        .objects(key, row -> new Link(row.text("from"), row.text("to")));
  }

  /** Returns the recorded facts with these links, if there are any. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    return with(with(recorded, KEY, links), UNUSED, unused);
  }

  private static RecordedFacts with(RecordedFacts recorded, String key, List<Link> links) {
    var rows =
        links.stream()
            .map(link -> new TreeMap<>(Map.of("from", link.from(), "to", link.to())))
            .toList();
    return rows.isEmpty() ? recorded : recorded.with(key, rows);
  }
}
