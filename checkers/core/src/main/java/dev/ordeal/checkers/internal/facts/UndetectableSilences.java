package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.List;
import java.util.Map;

/**
 * The links on which, when the final phase ended, a client still held a silenced connection that
 * had lost data, but whose packets were acknowledged.
 */
public record UndetectableSilences(List<Link> links) {
  private static final String KEY = "undetectable-silences";

  /** Returns those of a run. Runs of earlier releases have none. */
  public static UndetectableSilences in(RecordedFacts recorded) {
    Object stored = recorded.measurements().get(KEY);
    List<String> names = stored == null ? List.of() : PlainFields.lenient(stored).texts("links");
    // A damaged entry must still withdraw the violations.
    return new UndetectableSilences(
        names.stream().map(name -> Link.parse(name).orElse(new Link(name, name))).toList());
  }

  /** Returns the recorded facts with these links, if there are any. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    var names = links.stream().map(Link::name).sorted().toList();
    return names.isEmpty() ? recorded : recorded.with(KEY, Map.of("links", names));
  }
}
