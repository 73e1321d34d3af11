package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.AppendLog;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.models.GrowOnlySet;
import dev.ordeal.checkers.services.internal.KeptElements;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Checkers for counters, sets, logs, idempotent requests, consensus, job queues, rate limiters and
 * caches. The name of a checker includes its parameters, as in {@code rate-limit-20-in-1000ms}, so
 * that {@link #named} can recreate it.
 */
public final class ServiceCheckers {
  private static final Pattern AGAIN = Pattern.compile("jobs-again-after-(\\d{1,12})ms");
  private static final Pattern LIMIT = Pattern.compile("rate-limit-(\\d{1,9})-in-(\\d{1,12})ms");
  private static final Pattern LAG = Pattern.compile("cache-stale-for-(\\d{1,12})ms");

  /**
   * The minimum duration of a parameter. A shorter time is indistinguishable from request latency.
   */
  private static final Duration SHORTEST = Duration.ofMillis(10);

  private static final Word ENQUEUE = new Word("enqueue", Shapes.VALUE, Shapes.DONE);
  private static final Word DEQUEUE = new Word("dequeue", Shapes.NAME, Shapes.VALUE);
  private static final Word ACK = new Word("ack", Shapes.VALUE, Shapes.DONE);

  private static final KeptElements SET =
      new KeptElements("add", "read", "lost-element", "duplicate-element", false, false);
  private static final KeptElements LOG =
      new KeptElements("append", "read", "lost-append", "duplicate-element", true, false);
  private static final KeptElements EFFECTS =
      new KeptElements("request", "effects", "lost-effect", "repeated-effect", false, false);

  /**
   * The checks of sets and logs.
   *
   * @hidden
   */
  public static final List<KeptElements> GROWING = List.of(SET, LOG);

  private ServiceCheckers() {}

  /**
   * Returns {@code counter-exact}, which checks that the counter is linearizable, so that no update
   * is lost or applied twice. The operations are those of {@link Counter}.
   */
  public static Checker exactCounter() {
    return counter("counter-exact", Counting.EXACT);
  }

  /**
   * Returns {@code counter-bounds}, which checks that each read, and the difference between any two
   * reads, is within the bounds that the updates allow. It is weaker than {@link #exactCounter},
   * and needs no search.
   */
  public static Checker boundedCounter() {
    return counter("counter-bounds", Counting.BOUNDS);
  }

  /**
   * Returns {@code counter-durable}, which checks that the reads after the final heal are possible
   * sums of the updates. Earlier reads may be stale.
   */
  public static Checker durableCounter() {
    return counter("counter-durable", Counting.DURABLE);
  }

  private static Checker counter(String name, Counting counting) {
    return Checker.reading(new Counter().vocabulary().spokenBy(name), counting::judge);
  }

  /**
   * Returns {@code set-durable}, which checks that every acknowledged element is present exactly
   * once at the end, and that no read returns an element that was never added. As in Maelstrom,
   * {@code add} may be named {@code broadcast}.
   */
  public static Checker durableSet() {
    var words = words("set-durable", SET, Shapes.ANYTHING);
    return Checker.reading(words.or(words.renaming("broadcast", "add")), SET::judge);
  }

  /**
   * Returns {@code set-linearizable}, which checks the guarantees of {@link #durableSet}, and that
   * every read contains all elements acknowledged before it began.
   */
  public static Checker linearizableSet() {
    return kept("set-linearizable", SET, Linearizable.of(new GrowOnlySet()));
  }

  /**
   * Returns {@code log-durable}, which checks that every acknowledged entry is present exactly once
   * at the end, in append order, and that no read shows a different order.
   */
  public static Checker durableLog() {
    return Checker.reading(words("log-durable", LOG, Shapes.DONE), LOG::judge);
  }

  /**
   * Returns {@code log-linearizable}, which checks the guarantees of {@link #durableLog}, and that
   * every read contains all entries acknowledged before it began.
   */
  public static Checker linearizableLog() {
    return kept("log-linearizable", LOG, Linearizable.of(new AppendLog()));
  }

  /**
   * Checks single elements first, because their anomalies are more specific than
   * nonlinearizability.
   */
  private static Checker kept(String name, KeptElements keeping, Linearizable<?> linearizable) {
    return Checker.reading(
        linearizable.vocabulary().spokenBy(name),
        reading -> {
          Verdict kept = keeping.fresh().judge(reading);
          return kept.validity() == Validity.INVALID
              ? kept
              : Verdict.compose(Map.of("kept", kept, "linearizable", linearizable.judge(reading)));
        });
  }

  private static Vocabulary words(String name, KeptElements keeping, Shape done) {
    return Vocabulary.of(
        name,
        new Word(keeping.add(), Shapes.ELEMENT, done),
        new Word(keeping.read(), Shapes.NAME, Shapes.ENTRIES));
  }

  /**
   * Returns the checker named {@code idempotent}. It checks that the operation {@code request key}
   * has exactly one effect and always returns the same response, however often it is sent with the
   * same idempotency key. To count the effects, it uses the {@code effects} operation, which
   * returns the key of each request that took effect, once per effect.
   */
  public static Checker idempotent() {
    return Checker.reading(
        words("idempotent", EFFECTS, Shapes.ANYTHING),
        reading ->
            Verdict.compose(
                Map.of("effects", EFFECTS.judge(reading), "answers", Idempotence.judge(reading))));
  }

  /**
   * Returns the consensus checker named {@code decisions}, which checks that all clients learn the
   * same value for a slot, and that this value was proposed for the slot. The operation is {@code
   * decide [slot proposal]}, which returns {@code [slot decision]}.
   */
  public static Checker decisions() {
    return Checker.reading(
        Vocabulary.of("decisions", new Word("decide", Shapes.VALUE, Shapes.VALUE)).keyed(),
        Agreement::judge);
  }

  /**
   * Returns {@code jobs-once}, which checks that every successfully enqueued job is delivered
   * exactly once.
   */
  public static Checker jobsOnce() {
    return jobs("jobs-once", new JobDelivery(OptionalLong.empty(), true));
  }

  /**
   * Returns {@code jobs-durable}, which checks that every successfully enqueued job is delivered at
   * least once.
   */
  public static Checker durableJobs() {
    return jobs("jobs-durable", new JobDelivery(OptionalLong.empty(), false));
  }

  /**
   * Returns a checker such as {@code jobs-again-after-2000ms}, which checks that every successfully
   * enqueued job is redelivered until an {@code ack} acknowledges it, and never afterwards.
   *
   * @param again the maximum time between the delivery of an unacknowledged job and its redelivery
   * @throws IllegalArgumentException if {@code again} is less than 10 ms
   */
  public static Checker jobsAgainAfter(Duration again) {
    var delivery = new JobDelivery(OptionalLong.of(again.toNanos()), false);
    return jobs("jobs-again-after-" + ms("again", again), delivery);
  }

  private static Checker jobs(String name, JobDelivery delivery) {
    return Checker.reading(Vocabulary.of(name, ENQUEUE, DEQUEUE, ACK), delivery::judge);
  }

  /**
   * Returns a checker such as {@code rate-limit-20-in-1000ms}, which checks that at most {@code
   * limit} requests are admitted in any interval of length {@code window}.
   *
   * @throws IllegalArgumentException if {@code limit} is less than 1, or {@code window} is less
   *     than 10 ms
   */
  public static Checker rateLimit(int limit, Duration window) {
    if (limit < 1) {
      throw new IllegalArgumentException("limit must be at least 1, but was " + limit);
    }
    String name = "rate-limit-" + limit + "-in-" + ms("window", window);
    return Checker.reading(
        Vocabulary.of(name, new Word("request", Shapes.ANYTHING, Shapes.DONE)),
        new RateLimit(limit, window.toNanos())::judge);
  }

  /**
   * Returns a checker such as {@code cache-stale-for-500ms}, which checks that no value is read
   * more than {@code most} after it was overwritten. The operations are {@code write [key value]}
   * and {@code read [key nil]}.
   *
   * @throws IllegalArgumentException if {@code most} is less than 10 ms
   */
  public static Checker staleFor(Duration most) {
    var words =
        Vocabulary.of(
            "cache-stale-for-" + ms("most", most),
            new Word("write", Shapes.VALUE, Shapes.DONE),
            new Word("read", Shapes.NAME, Shapes.VALUE));
    return Checker.reading(words.keyed(), new CacheStaleness(most.toNanos())::judge);
  }

  private static String ms(String parameter, Duration time) {
    if (time.compareTo(SHORTEST) < 0) {
      throw new IllegalArgumentException(
          "%s must be at least %d ms, but was %s".formatted(parameter, SHORTEST.toMillis(), time));
    }
    return time.toMillis() + "ms";
  }

  /**
   * Returns the redelivery, rate-limit or cache checker with the given name, or empty if the name
   * is not of one of these forms.
   */
  public static Optional<Checker> named(String name) {
    var again = AGAIN.matcher(name);
    if (again.matches()) {
      return Optional.of(jobsAgainAfter(ofMs(again.group(1))));
    }
    var limit = LIMIT.matcher(name);
    if (limit.matches()) {
      return Optional.of(rateLimit(Integer.parseInt(limit.group(1)), ofMs(limit.group(2))));
    }
    var lag = LAG.matcher(name);
    return lag.matches() ? Optional.of(staleFor(ofMs(lag.group(1)))) : Optional.empty();
  }

  private static Duration ofMs(String number) {
    return Duration.ofMillis(Long.parseLong(number));
  }
}
