package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.Optional;

/**
 * The timing of the final phase, for both its generator and the checkers. All times are in
 * nanoseconds, and instants count from the beginning of the trial.
 *
 * <p>The deadline is at first one recovery time after the start. It moves, up to the cap, while the
 * system makes progress or the machine is busy. A system that is still incomplete at the deadline
 * is <em>stuck</em>, unless only the cap kept the deadline from moving. Then it is <em>slow</em>,
 * which proves nothing. Neither does a phase that a certain violation has {@linkplain #cutShort cut
 * short}.
 *
 * @param heal the position of the final heal's completion
 * @param start when the first operation of the phase began
 */
public record FinalWindow(FinalHeal settings, int heal, long start, long deadline, boolean isSlow) {
  /** Returns a window that has not been extended. */
  public static FinalWindow from(FinalHeal settings, int heal, long start) {
    return new FinalWindow(settings, heal, start, start + settings.recovery().toNanos(), false);
  }

  /** Returns the window that a trial recorded; empty for imported histories and older runs. */
  public static Optional<FinalWindow> in(History history) {
    return FinalHeal.in(history)
        .map(settings -> in(history, FinalHeal.position(history).orElseThrow(), settings));
  }

  /** Returns the window that follows the heal at a position. */
  public static FinalWindow in(History history, int heal, FinalHeal settings) {
    int first = history.invocations().filter(at -> at > heal).findFirst().orElse(heal);
    FinalWindow window = from(settings, heal, history.time(first));
    return FinalHeal.reports(history).stream()
        .flatMap(report -> report.event().extension().stream())
        .map(more -> window.until(window.deadline + more.length().toNanos(), more.isSlow()))
        .findFirst()
        .orElse(window);
  }

  /** Returns whether the final phase of a history ended at its cap although it was to go on. */
  public static boolean isSlow(History history) {
    return in(history).filter(window -> window.isSlow).isPresent();
  }

  /** Returns a copy with another deadline. */
  public FinalWindow until(long newDeadline, boolean isCutOff) {
    return new FinalWindow(settings, heal, start, newDeadline, isCutOff);
  }

  /** Returns the window of a phase that did not wait for the system: slow, but not extended. */
  public FinalWindow cutShort() {
    return until(start + recovery(), true);
  }

  /** Returns whether the phase did not wait for the system. */
  public boolean isCutShort() {
    return isSlow && length() == recovery();
  }

  /** Returns the least time that work gets: the longest timeout, unless the user set a deadline. */
  public long allowance() {
    return cap() > start + recovery() ? settings.longestTimeout().toNanos() : recovery();
  }

  /** Returns by how much the deadline has moved, unless the phase kept its first one. */
  public Optional<RunEvent.Extension> extension() {
    return Optional.of(new RunEvent.Extension(Duration.ofNanos(length() - recovery()), isSlow))
        .filter(any -> isSlow || length() > recovery());
  }

  /** Returns the recovery time, without any extension. */
  public long recovery() {
    return settings.recovery().toNanos();
  }

  /** Returns the time from the start to the deadline. */
  public long length() {
    return deadline - start;
  }

  /** Returns the latest possible deadline. */
  public long cap() {
    return start + settings.cap().toNanos();
  }

  /** Returns {@link FinalHeal#stability}. */
  public long stability() {
    return settings.stability().toNanos();
  }

  /** Returns when half of the recovery time is left. A stuck state must have lasted since then. */
  public long halfway() {
    return deadline - recovery() / Thresholds.STUCK_DIVISOR;
  }

  /** Returns when the last stability period begins. */
  public long closing() {
    return deadline - stability();
  }
}
