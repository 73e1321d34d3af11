package dev.ordeal.results.report;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.results.Samples;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A sample run with faults at three points, between three operations. */
public final class SweepSample {
  public static final Map<String, String> KINDS =
      Map.of("kill", "restart", "fail-call", "heal-fail-call");

  private static final String DISCOVERY =
      """
      0.5s nemesis invoke points
      0.5s nemesis info   points {found [\
      {point "before file write at Log.java:3", node n1, stack \
      ["java.io.Out.write(Out.java:-1)" "a.Log.add(Log.java:30)" "a.Log.<init>(Log.java:3)"]} \
      {point "after file sync at Log.java:9", node n2, stack ["a.Log.sync(Log.java:9)"]} \
      {point "before file delete at <b>.java:1", node n1, at-start true, stack ["</script><i>"]} \
      {point "before a.Log.close", node n1, stack ["a.Log.close(Log.java:7)" "a.B.c(B.java:1)"]} \
      {point "before a.Log.misspelled", node n1, stack []}]}
      """;

  private static final String FAULTS =
      """
      1.0s p0 invoke read
      1.1s p0 ok     read
      2.0s nemesis invoke fail-call
      2.1s nemesis info   fail-call {nodes [n1], bit true, at "before file write at Log.java:3"}
      2.2s nemesis invoke heal-fail-call
      2.3s nemesis info   heal-fail-call {nodes [n1]}
      3.0s p1 invoke read
      4.0s nemesis invoke kill
      4.1s nemesis info   kill {nodes [n2], bit true, at "after file sync at Log.java:9"}
      4.2s nemesis invoke restart
      4.3s nemesis info   restart {nodes [n2]}
      5.0s nemesis invoke kill
      5.1s nemesis info   kill {nodes [n1], bit true, at "before a.Log.close"}
      5.2s nemesis invoke restart
      5.3s nemesis info   restart {nodes [n1]}
      6.0s p1 ok     read
      6.1s nemesis invoke fail-call
      6.2s nemesis info   fail-call {nodes [n1], bit false, at "before a.Log.close"}
      6.3s nemesis invoke heal-fail-call
      6.4s nemesis info   heal-fail-call {nodes [n1]}
      6.5s nemesis invoke kill
      6.6s nemesis info   kill {nodes [n3], bit true}
      6.7s nemesis invoke restart
      6.8s nemesis info   restart {nodes [n3]}
      7.0s p2 invoke read
      7.1s p2 ok     read
      """;

  private static final String END =
      """
      8s nemesis invoke points
      8s nemesis info   points {ended true, found [], broken ["<u>file rename"]}
      """;

  public static final History SWEEP = History.parse(DISCOVERY + FAULTS + END);
  public static final History WITHOUT_SWEEP = History.parse(FAULTS);

  private SweepSample() {}

  public static RunInfo info() {
    RunInfo any = Samples.info("sweep");
    return new RunInfo(
        any.trial(),
        any.started(),
        any.seed(),
        any.workload(),
        any.checker(),
        any.cluster(),
        any.concurrency(),
        any.timeLimit(),
        new RunInfo.Faults("sweep all", KINDS),
        any.expected(),
        any.options(),
        any.commit(),
        any.environment(),
        any.again(),
        Optional.empty());
  }

  /** Returns an anomaly whose witness is the ops at these times, in milliseconds. */
  public static Anomaly anomaly(History history, Long... millis) {
    var witness =
        history.stream()
            .filter(op -> List.of(millis).contains(Duration.ofNanos(op.time()).toMillis()))
            .toList();
    return new Anomaly(
        "odd", "its log ends:\n| <b>odd", witness, List.of(), witness.get(witness.size() - 1));
  }

  /** Returns a violation by the operation that was in flight during both crashes. */
  public static Conclusion invalid(History history) {
    return Conclusion.of(Verdict.of(List.of(anomaly(history, 3000L, 6000L))), Samples.END);
  }
}
