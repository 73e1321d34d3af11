package dev.ordeal.harness.internal.clock;

import dev.ordeal.harness.cluster.Clocks.Reading;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Question;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** Who tells the clock of a real node: the node, or else somebody who lives by the same clock. */
public final class NodeClockReader {

  private NodeClockReader() {}

  /**
   * Asks the node, if it understands our question, and whoever else can tell if it does not.
   *
   * @param question what it is asked in probes
   */
  public static Optional<Reading> read(
      Question question, HostPort node, Supplier<Optional<Reading>> other) {
    return question.equals(Question.ours())
        ? ClockReader.best(new NodeAnswerSource(node), NodeAnswerSource.COARSE, "itself").or(other)
        : other.get();
  }

  /**
   * Asks {@code date} in the environment of a node.
   *
   * @param pid the process whose clock it shares
   */
  public static Optional<Reading> ofHelper(Map<String, String> environment, long pid) {
    return ClockReader.best(
        new DateCommandSource(environment, pid), Duration.ZERO, DateCommandSource.WHO);
  }

  /**
   * Asks {@code date} where a node is.
   *
   * @param shell runs a command there, and answers what it said
   * @param shared selects libfaketime's state; if empty, that of the process with number 1 there
   */
  public static Optional<Reading> ofHelper(
      Function<String[], Optional<String>> shell, Map<String, String> shared) {
    var state = shared.getOrDefault(Faketime.SHARED_VARIABLE, Faketime.sharedWith(1));
    String[] command = {"env", Faketime.SHARED_VARIABLE + "=" + state, "date", "+%s%N"};
    return ClockReader.best(
        () -> shell.apply(command).map(DateCommandSource::parsed).orElseGet(OptionalLong::empty),
        Duration.ZERO,
        DateCommandSource.WHO);
  }
}
