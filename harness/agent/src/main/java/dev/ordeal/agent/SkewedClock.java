package dev.ordeal.agent;

import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** The wall clock of the node. Its skew is a linear function of the real time. */
final class SkewedClock implements LongSupplier, UnaryOperator<Object> {
  private static final long MILLISECOND = 1_000_000;

  private record Skew(long nanos, long since, double gain) {
    long at(long millis) {
      return nanos + (long) (gain * (millis * MILLISECOND - since));
    }
  }

  private volatile Skew skew = new Skew(0, 0, 0);

  /** Sets the skew at a real time, both in nanoseconds, and the rate from then on. */
  void set(long nanos, long since, double rate) {
    skew = new Skew(nanos, since, rate - 1);
  }

  @Override
  public long getAsLong() {
    long real = System.currentTimeMillis();
    return real + Math.floorDiv(skew.at(real), MILLISECOND);
  }

  @Override
  @SuppressWarnings("JavaInstantGetSecondsGetNano") // It needs only the part of a millisecond.
  public Object apply(Object instant) {
    var real = (Instant) instant;
    Skew current = skew;
    long withinMillisecond = (long) (current.gain * (real.getNano() % MILLISECOND));
    return real.plusNanos(current.at(real.toEpochMilli()) + withinMillisecond);
  }
}
