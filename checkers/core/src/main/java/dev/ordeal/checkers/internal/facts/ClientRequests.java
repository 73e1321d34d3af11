package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the requests at the clients' proxies coincided with the successful operations of the load.
 * Traffic on those links may be only a handshake or a health check, while the operations go to
 * another address.
 *
 * @param functions empty if the backend does not report when requests arrive
 */
public record ClientRequests(List<Tally> functions) {
  private static final String KEY = "client-requests";

  /**
   * The successes of one function, by the first request that arrived during each.
   *
   * @param isolated none had arrived in an equally long period before the invocation
   * @param prompt one had, but this one was nearer to the invocation
   * @param late the previous request was nearer to the invocation
   * @param silent no request arrived during the operation
   */
  public record Tally(String f, long isolated, long prompt, long late, long silent) {
    /**
     * A request that is independent of the operations is as likely to precede an invocation as to
     * follow it. The first comparison suits clients that are slow to send, as on a busy machine,
     * and the second one suits operations that overlap.
     */
    boolean isBeyondChance() {
      return outweigh(isolated, silent) || outweigh(isolated + prompt, late + silent);
    }

    /** Applies a likelihood-ratio test against a fair coin. */
    private static boolean outweigh(long matches, long misses) {
      double rate = Thresholds.MATCHED_REQUESTS;
      return matches * Math.log(2 * rate) + misses * Math.log(2 * (1 - rate))
          >= -Math.log(Thresholds.CHANCE_OF_MATCHES);
    }
  }

  /** Returns whether the operations of some function are shown to use the clients' links. */
  public boolean showUse() {
    return functions.stream().anyMatch(Tally::isBeyondChance);
  }

  /**
   * Returns whether some function has succeeded without a request, and is not shown to use the
   * links.
   */
  public boolean suggestBypass() {
    return functions.stream().anyMatch(one -> one.silent() > 0 && !one.isBeyondChance());
  }

  /** Returns those of a run; empty for a simulation and for a run before format 18. */
  public static Optional<ClientRequests> in(RecordedFacts recorded) {
    return PlainFields.lenient(recorded.measurements())
        .maybeObject(KEY)
        .map(fields -> new ClientRequests(fields.objects("functions", ClientRequests::tally)));
  }

  private static Tally tally(PlainFields row) {
    return new Tally(
        row.text("f"),
        row.number("isolated"),
        row.number("prompt"),
        row.number("late"),
        row.number("silent"));
  }

  /** Returns the recorded facts with this measurement. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    var rows = functions.stream().map(ClientRequests::plain).toList();
    return recorded.with(KEY, Map.of("functions", rows));
  }

  private static Map<String, Object> plain(Tally one) {
    return new TreeMap<>(
        Map.of(
            "f",
            one.f,
            "isolated",
            one.isolated,
            "prompt",
            one.prompt,
            "late",
            one.late,
            "silent",
            one.silent));
  }
}
