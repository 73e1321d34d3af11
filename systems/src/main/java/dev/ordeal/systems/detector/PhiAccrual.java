package dev.ordeal.systems.detector;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The φ accrual failure detector of Hayashibara, Défago, Yared and Katayama, 2004. The level of
 * suspicion depends on how regular the previous heartbeats were.
 *
 * <p>Assuming normally distributed heartbeat intervals, φ is 1 if suspecting the node now would be
 * wrong with a probability of 10%. Each increase of φ by 1 divides that probability by ten.
 */
final class PhiAccrual implements Listener {
  private static final int WINDOW = 200;

  /** The number of terms of the continued fraction, which gives ample precision. */
  private static final int TERMS = 40;

  private final double threshold;

  /**
   * A lower bound for the standard deviation, so that very regular heartbeats do not make small
   * delays suspicious.
   */
  private final double leastDeviation;

  private final Deque<Double> intervals = new ArrayDeque<>();
  private double sum;
  private double squares;
  private long receivedAt;

  /**
   * Starts to monitor a node.
   *
   * @param beat the expected heartbeat interval
   * @param threshold the value of φ at which the node is suspected
   */
  PhiAccrual(Duration beat, double threshold, long now) {
    this.threshold = threshold;
    this.leastDeviation = beat.toNanos() / 2.0;
    this.receivedAt = now;
    add((double) beat.toNanos());
  }

  private void add(double interval) {
    intervals.add(interval);
    sum += interval;
    squares += interval * interval;
    if (intervals.size() > WINDOW) {
      double oldest = intervals.remove();
      sum -= oldest;
      squares -= oldest * oldest;
    }
  }

  /**
   * Records the arrival of a heartbeat. If the gap since the previous heartbeat was so long that
   * the sender was suspected, the gap is left out of the interval statistics, because it would mask
   * the next failure.
   */
  @Override
  public void onMessage(long now) {
    if (!suspects(now)) {
      add((double) (now - receivedAt));
    }
    receivedAt = now;
  }

  @Override
  public boolean suspects(long now) {
    return phi(now) >= threshold;
  }

  private double phi(long now) {
    double mean = sum / intervals.size();
    double variance = Math.max(0, squares / intervals.size() - mean * mean);
    return phi((now - receivedAt - mean) / Math.max(leastDeviation, Math.sqrt(variance)));
  }

  /**
   * Returns the negative base-10 logarithm of the probability that a normally distributed value is
   * at least the given number of standard deviations above its mean. Uses Laplace's continued
   * fraction. Arguments below 1 are treated as 1, because they are never suspicious and the
   * fraction converges slowly there.
   */
  static double phi(double deviations) {
    double x = Math.max(1, deviations);
    double fraction = x;
    for (int term = TERMS; term > 0; term--) {
      fraction = x + term / fraction;
    }
    return (x * x / 2 + Math.log(fraction * Math.sqrt(2 * Math.PI))) / Math.log(10);
  }
}
