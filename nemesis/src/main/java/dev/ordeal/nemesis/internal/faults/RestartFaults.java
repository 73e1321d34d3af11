package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.time.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Faults that kill or stop nodes and restart them without waiting for the heal. */
public final class RestartFaults {
  /** Kills nodes and restarts them immediately. */
  public static final FaultKind BOUNCE =
      FaultKind.of(
          "bounce targets", "end-bounce", () -> new NodeEnding(Deed.KILL, RestartFaults::bounce));

  /** Kills and restarts nodes repeatedly. */
  public static final FaultKind CRASH_LOOP =
      FaultKind.of(
          "crash-loop targets",
          "end-crash-loop",
          () -> new NodeEnding(Deed.KILL, RestartFaults::crashLoop));

  /** Gracefully restarts nodes one at a time, each once the previous one responds. */
  public static final FaultKind ROLLING_RESTART =
      FaultKind.of(
          "rolling-restart targets",
          "end-rolling-restart",
          () -> new NodeEnding(Deed.STOP, RestartFaults::rollingRestart));

  static final List<FaultKind> KINDS = List.of(BOUNCE, CRASH_LOOP, ROLLING_RESTART);

  /** The minimum time for which a node stays down or up. */
  private static final Duration MOMENT = Duration.ofMillis(20);

  private RestartFaults() {}

  private static ProbeResult bounce(NodeEnding.Strike strike) {
    var result = strike.killTogether();
    for (Node node : strike.nodes()) {
      strike.continueInBackground(
          "bounce",
          node,
          Duration.ZERO,
          () -> {
            strike.start(node);
            return Optional.empty();
          });
    }
    return result;
  }

  private static ProbeResult crashLoop(NodeEnding.Strike strike) {
    var result = strike.killTogether();
    for (Node node : strike.nodes()) {
      var loop = new CrashLoop(node, strike);
      strike.undo().note("crashes", () -> node.name() + ": " + loop.crashes());
      strike.continueInBackground("crash-loop", node, MOMENT, loop);
    }
    return result;
  }

  private static ProbeResult rollingRestart(NodeEnding.Strike strike) {
    var round = new Round(strike);
    var complaint = round.stopNext();
    var result = strike.chosen().probe().gone(strike.nodes().get(0));
    strike.undo().note("restarted", round::restarted);
    strike.continueInBackground("rolling-restart", strike.nodes().get(0), MOMENT, round);
    return complaint.map(why -> new ProbeResult(false, why)).orElse(result);
  }

  /** Kills and restarts one node repeatedly. Its last start may be interrupted. */
  private static final class CrashLoop implements BackgroundTask.Step {
    private final Node node;
    private final NodeEnding.Strike strike;
    private int crashes = 1;

    CrashLoop(Node node, NodeEnding.Strike strike) {
      this.node = node;
      this.strike = strike;
    }

    @Override
    public synchronized Optional<Duration> take() {
      if (strike.processes().alive(node)) {
        strike.outage().takeDown(node, this::crash);
      } else {
        strike.start(node);
      }
      return Optional.of(MOMENT);
    }

    private synchronized void crash() {
      strike.processes().kill(node);
      crashes++;
    }

    synchronized int crashes() {
      return crashes;
    }
  }

  /** One pass of a rolling restart through the target nodes. */
  private static final class Round implements BackgroundTask.Step {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final NodeEnding.Strike strike;
    private final List<String> restarted = new ArrayList<>();
    private boolean isDown;

    Round(NodeEnding.Strike strike) {
      this.strike = strike;
    }

    private Node node() {
      return strike.nodes().get(restarted.size());
    }

    Optional<String> stopNext() {
      isDown = true;
      var complaints = new ArrayList<String>();
      Node node = node();
      Runnable stop =
          () -> complaints.addAll(ProcessFaults.stop(strike.processes(), List.of(node)));
      strike.outage().takeDown(node, stop);
      return complaints.stream().findFirst();
    }

    @Override
    public synchronized Optional<Duration> take() {
      if (isDown) {
        strike.start(node());
        isDown = false;
        return Optional.of(MOMENT);
      }
      if (!strike.chosen().probe().responds(node())) {
        return Optional.of(POLL_INTERVAL);
      }
      restarted.add(node().name());
      if (restarted.size() == strike.nodes().size()) {
        return Optional.empty();
      }
      stopNext();
      return Optional.of(MOMENT);
    }

    synchronized String restarted() {
      return String.join(",", restarted);
    }
  }
}
