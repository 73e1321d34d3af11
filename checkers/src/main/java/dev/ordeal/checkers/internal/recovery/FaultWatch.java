package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.Recovery.Comeback;
import dev.ordeal.checkers.Recovery.Healed;
import dev.ordeal.checkers.Recovery.Outage;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultWindows;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is seen of one injection, from its beginning until well after its healing. */
final class FaultWatch {
  private static final long NEVER = -1;

  private final AppliedFault injection;
  private final FaultWindows windows;
  private final LoadCount load = new LoadCount();
  private long asked = NEVER;
  private @Nullable Comeback firstOk;
  private @Nullable Outage longest;

  FaultWatch(AppliedFault injection, FaultWindows windows) {
    this.injection = injection;
    this.windows = windows;
  }

  AppliedFault injection() {
    return injection;
  }

  LoadCount load() {
    return load;
  }

  /** An operation is asked for, or in flight, since its healing. */
  void asked(long time) {
    asked = asked == NEVER ? time : asked;
  }

  /** The first ok since its healing. */
  void ok(long time, int at) {
    long after = windows.faultFreeUntil(time) - windows.faultFreeUntil(asked);
    firstOk = new Comeback(Duration.ofNanos(time), Duration.ofNanos(after), at);
  }

  void met(Outage outage) {
    if (longest == null || outage.length().compareTo(longest.length()) > 0) {
      longest = outage;
    }
  }

  /**
   * All of it.
   *
   * @param throughput that of the calm, unless there is none to compare with
   * @param until when the last was asked for
   */
  Healed told(Optional<Throughput> throughput, long until) {
    boolean wasAsked = asked != NEVER;
    return new Healed(
        injection.kind(),
        injection.id(),
        Duration.ofNanos(injection.began().time()),
        injection.isHealed()
            ? Optional.of(Duration.ofNanos(injection.healed().time()))
            : Optional.empty(),
        load.load(),
        Optional.ofNullable(longest),
        Optional.ofNullable(firstOk),
        wasAsked
            ? throughput.flatMap(calm -> calm.regained(windows.faultFreeUntil(asked), asked))
            : Optional.empty(),
        Duration.ofNanos(
            wasAsked ? windows.faultFreeUntil(until) - windows.faultFreeUntil(asked) : 0),
        wasAsked
            ? throughput
                .map(calm -> calm.measuredSince(windows.faultFreeUntil(asked)))
                .orElse(Duration.ZERO)
            : Duration.ZERO);
  }
}
