package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The links on which packets were counted during the faults of a stack whose nodes connect without
 * proxies. A fault of several links is confirmed by any of them, so it does not show which.
 */
public record PacketUse(List<Link> links) {
  private static final String KEY = "packet-use";

  /** Returns that of a run; empty unless it ran on such a stack. */
  public static Optional<PacketUse> in(RecordedFacts recorded) {
    return Optional.ofNullable(recorded.measurements().get(KEY))
        .map(PlainFields::lenient)
        .map(fields -> fields.objects("links", row -> new Link(row.text("from"), row.text("to"))))
        .map(PacketUse::new);
  }

  /** Returns the recorded facts with these links. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    var rows =
        links.stream()
            .map(link -> new TreeMap<>(Map.of("from", link.from(), "to", link.to())))
            .toList();
    return recorded.with(KEY, Map.of("links", rows));
  }
}
