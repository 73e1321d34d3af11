package dev.ordeal.checkers.internal.thresholds;

import java.time.Duration;

/**
 * The numbers that separate one outcome from another, each with its reason and the outcome that it
 * can cause. A change can alter the verdict of a stored run. Search budgets, polling and the limits
 * of messages stay with their classes.
 */
public final class Thresholds {
  // The final phase.

  /**
   * The recovery time unless the user sets one; enough for a restart and an election. Can cause any
   * violation of liveness.
   */
  public static final Duration DEFAULT_RECOVERY = Duration.ofSeconds(20);

  /**
   * How far that time is extended, with common timeouts, so that a slow run still ends. Can cause
   * {@code still-recovering}.
   */
  public static final Duration DEFAULT_CAP = Duration.ofMinutes(5);

  /**
   * Outlasts the common defaults of timeouts, leases and circuit breakers: 30 s or a minute. Can
   * cause {@code lost-effect}, {@code hung-call}, {@code connections-hung}.
   */
  public static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(70);

  /**
   * A client that still reads a silent connection closes it this soon after its end. A busy machine
   * gets longer. Can cause {@code connections-hung}.
   */
  public static final Duration REACTION_TIME = Duration.ofSeconds(2);

  /**
   * The state must stay complete for this part of the recovery time, so that a relapse is seen. Can
   * cause an early, valid end.
   */
  public static final int STABILITY_DIVISOR = 5;

  /** Limits that period, because every valid run waits for it. Can cause an early, valid end. */
  public static final Duration LONGEST_STABILITY = Duration.ofSeconds(2);

  /**
   * A stuck state lasts for this part of the recovery time. The rest is left for restarts. Can
   * cause {@code no-progress}, {@code stalled-effect}, {@code recovered-by-restart}.
   */
  public static final int STUCK_DIVISOR = 2;

  /**
   * Failures or a pause that span less than this part of the recovery time may be sporadic. Can
   * cause {@code node-not-recovered}, {@code no-progress}, {@code stalled-job}.
   */
  public static final int LASTING_DIVISOR = 4;

  /**
   * Work is overdue after this many of its usual pauses, because a single one varies. Can cause
   * {@code stalled-effect}, {@code stalled-job}, {@code lost-job}, {@code no-progress}.
   */
  public static final int STUCK_PAUSES = 2;

  /**
   * Fewer failures in a row may be transient, however far apart they are. Can cause {@code
   * node-not-recovered}, {@code no-progress}, {@code no-success}, {@code unreachable}.
   */
  public static final int CONSECUTIVE_FAILURES = 3;

  /**
   * With this share of rejections among failures, the errors between them count as noise. Can cause
   * {@code node-not-recovered} instead of {@code no-progress}.
   */
  public static final double REJECTING_SHARE = 0.5;

  /**
   * A change of leader alternates successes between nodes once or twice, but not this often. Can
   * cause {@code node-not-recovered} or {@code no-progress}, as the node is no standby.
   */
  public static final int ACTIVE_ALTERNATIONS = 3;

  /**
   * A node may take this long to exit after the heal of the fault that made it crash. Can cause a
   * failure of an exploration with {@code failOnCrash}.
   */
  public static final Duration CRASH_GRACE = Duration.ofSeconds(2);

  /**
   * A start after a crash may take this many normal starts, in addition to the recovery time. Can
   * cause {@code failed-restart}.
   */
  public static final int START_FACTOR = 3;

  /**
   * A machine is busy if a thread spends more time waiting for a core than running on it. Can cause
   * {@code still-recovering} instead of a violation.
   */
  public static final double BUSY_SLOWDOWN = 2.0;

  /**
   * The most by which load multiplies a recovery time or a start timeout that the user has set for
   * experiments. It allows for four copies on one core. Can cause a stall or a failed start on a
   * machine that is busier.
   */
  public static final int MOST_STRETCH = 4;

  // The load.

  /**
   * The share of the invocations that makes a function frequent. A rarer one may miss every fault.
   * Can cause {@code hardly-exercised}.
   */
  public static final double FREQUENT_INVOCATIONS = 0.05;

  /**
   * The share of the successes from which faults await a function. A rarer one would delay each.
   * Can cause {@code fault-not-applied}.
   */
  public static final double FREQUENT_SUCCESSES = 0.1;

  /**
   * Faults that begin within this time begin one interval, as no system recovers between them. Can
   * cause {@code hardly-exercised}.
   */
  public static final Duration FAULT_BURST = Duration.ofSeconds(1);

  /**
   * A trial with one or two faults has fewer intervals, which are too few to judge. Can cause
   * {@code hardly-exercised}.
   */
  public static final int FEWEST_INTERVALS = 4;

  /**
   * A function must succeed in more than this share of the intervals, or most faults test nothing.
   * Can cause {@code hardly-exercised}.
   */
  public static final double EXERCISED_SHARE = 0.25;

  /**
   * Successes in this many intervals suffice, so that a longer run is not judged more strictly. Can
   * cause {@code hardly-exercised}.
   */
  public static final int ENOUGH_INTERVALS = 5;

  /**
   * Fewer operations may have been served before all nodes crashed, and recorded afterwards. Can
   * cause {@code nodes-bypassed}.
   */
  public static final int BYPASSING_SUCCESSES = 10;

  /**
   * If fewer functions succeed while all nodes are down, they may be reading from a cache. Can
   * cause {@code nodes-bypassed}.
   */
  public static final int BYPASSING_FUNCTIONS = 2;

  /**
   * The share of the baseline at which throughput, which always varies, counts as regained. Can
   * cause a failure of {@code Run.regainsThroughputWithin}.
   */
  public static final double REGAINED_THROUGHPUT = 0.9;

  /**
   * Throughput is measured in windows of about this many successes, because fewer are noisy. Can
   * cause a failure of {@code Run.regainsThroughputWithin}.
   */
  public static final int SUCCESSES_PER_WINDOW = 50;

  /**
   * A shorter window of throughput would measure bursts. Can cause a failure of {@code
   * Run.regainsThroughputWithin}.
   */
  public static final Duration SHORTEST_WINDOW = Duration.ofMillis(100);

  /**
   * A longer window of throughput would often not fit between two faults. Can cause a failure of
   * {@code Run.regainsThroughputWithin}.
   */
  public static final Duration LONGEST_WINDOW = Duration.ofSeconds(1);

  // Faults and links.

  /**
   * A late observer or a port scan can use an address this often without its proxy. Can cause
   * {@code link-unverified}.
   */
  public static final int ISOLATED_STRAYS = 2;

  /**
   * If the test's own calls leave less of the load, direct uses cannot be extrapolated from it. Can
   * cause {@code link-unverified}, {@code link-unmeasured}.
   */
  public static final double VISIBLE_SHARE = 0.25;

  /**
   * The share of operations that are expected to match a request at the clients' proxies, if they
   * use them. It affects how many operations show that, but not the chance of a false proof. Can
   * cause a cut, and then {@code link-unmeasured}.
   */
  public static final double MATCHED_REQUESTS = 0.9;

  /**
   * The highest probability with which unrelated traffic may pass one test for the requests of a
   * function. Can cause a cut, and then {@code link-unmeasured}.
   */
  public static final double CHANCE_OF_MATCHES = 1e-5;

  /**
   * Before a link is cut, work must be done this often, or its absence would prove nothing. Can
   * cause {@code link-unmeasured}.
   */
  public static final int STEADY_COUNT = 10;

  /**
   * That work must also be done in this many successive rounds, so that it is no single burst. Can
   * cause {@code link-unmeasured}.
   */
  public static final int STEADY_ROUNDS = 3;

  /**
   * A garbage collection or a slow disk can stop work for a shorter time than such a cut. Can cause
   * {@code link-unmeasured}.
   */
  public static final Duration SHORTEST_CUT = Duration.ofSeconds(2);

  /**
   * A link is in use if it had traffic within this time, which includes a heartbeat. Can cause
   * {@code fault-unconfirmed}.
   */
  public static final Duration RECENT_TRAFFIC = Duration.ofSeconds(1);

  /**
   * Traffic this early counts only if the link is used again: nodes may switch to another address.
   * Can cause {@code fault-unconfirmed}.
   */
  public static final Duration HANDSHAKE_PERIOD = Duration.ofSeconds(2);

  /**
   * How long a bandwidth-limited link should delay a probe, to stand out from jitter. Can cause
   * {@code fault-unconfirmed}.
   */
  public static final Duration THROTTLED_DELAY = Duration.ofMillis(100);

  /**
   * The delay that a busy machine may add to a response without any fault. Can cause {@code
   * fault-unconfirmed}.
   */
  public static final Duration SCHEDULING_DELAY = Duration.ofMillis(5);

  /**
   * The increase in the share of time spent waiting that distinguishes CPU starvation from noise.
   * Can cause {@code fault-unconfirmed}.
   */
  public static final double STARVED_SHARE = 0.25;

  /**
   * A failed allocation leaves some room: a limit is reached if at most this share is left. Can
   * cause {@code fault-unconfirmed}.
   */
  public static final double LIMIT_SLACK = 0.25;

  /**
   * The drift that must accumulate during the measurement of a clock to exceed its uncertainty. Can
   * cause {@code fault-unconfirmed}.
   */
  public static final double MEASURABLE_DRIFT_SECONDS = 0.04;

  // The guarantees of workloads.

  /**
   * Losses or failures that are less probable than this have a cause other than chance. Can cause
   * {@code stalled-effect} instead of {@code lost-effect}; {@code check-undecided} for routes.
   */
  public static final double SIGNIFICANCE = 0.01;

  /**
   * Rows that are less probable are no random sample of the actions, but an observer's one page.
   * Can cause {@code observer-mismatch}.
   */
  public static final double SAMPLE_SIGNIFICANCE = 1e-4;

  /**
   * Failures in a row must be less probable than this under random loss, as a run has many series.
   * Can cause {@code unreachable}.
   */
  public static final double VIOLATION_SIGNIFICANCE = 1e-6;

  /**
   * This many tracers with random keys miss one of 16 partitions in less than 2 % of the runs. Can
   * cause {@code lost-effect} instead of {@code stalled-effect}.
   */
  public static final int DECISIVE_TRACERS = 64;

  /**
   * The consecutive actions that an optional effect must have followed for a check to wait for it.
   * Can cause {@code node-not-recovered}.
   */
  public static final int REGULAR_STREAK = 10;

  /**
   * A check also waits for an optional effect that at least one in this many actions had, once
   * {@link #REGULAR_STREAK} actions had it. It then misses all 20 tracers of a check with a
   * probability below 0.001. Can cause {@code node-not-recovered}.
   */
  public static final int REGULAR_DIVISOR = 3;

  /**
   * A control of a flow with deletes performs this many actions for each row that it must show.
   * Clients delete half of the entities. Can cause {@code observer-failed} instead of {@code
   * stalled-effect}.
   */
  public static final int ACTIONS_PER_KEPT_ROW = 3;

  /**
   * How long after its successor a deposed leader may first respond: ten polling intervals. Can
   * cause an inconclusive check of elections.
   */
  public static final Duration DEPOSED_SILENCE = Duration.ofMillis(500);

  /**
   * Clients only poll, and so may first see the leader this long after the deadline. Can cause
   * {@code no-leader}, {@code check-undecided}.
   */
  public static final Duration LEADER_GRACE = Duration.ofSeconds(1);

  /**
   * Two elections take at least this long, so a node that claims to lead twice within it led
   * throughout. Can cause {@code split-brain}.
   */
  public static final Duration TWO_ELECTIONS = Duration.ofMillis(500);

  /**
   * How long a follower may name a candidate that lost; Raft's election timeout is 150-300 ms. Can
   * cause {@code two-leaders-in-one-term}.
   */
  public static final Duration CANDIDACY = Duration.ofMillis(300);

  /**
   * A lock must change hands within this part of the time for which it was held after a crash. An
   * outage of unknown length ends in that interval by chance in at most 5 % of the cases, so a
   * blocked client needs a second observation, or a handover that is shorter by this factor again.
   * Can cause {@code check-undecided}.
   */
  public static final int HANDOVER_DIVISOR = 20;

  /**
   * A rate limiter may round both ends of its window to milliseconds. Can cause {@code
   * limit-exceeded}.
   */
  public static final Duration CLOCK_ROUNDING = Duration.ofMillis(2);

  /**
   * A clock that is being slewed may shorten a rate limiter's window by this part. Can cause {@code
   * limit-exceeded}.
   */
  public static final int CLOCK_SLEW_DIVISOR = 1_000;

  /**
   * A ring is uneven, so a change of members may move this many times the ideal number of keys. Can
   * cause {@code keys-moved}.
   */
  public static final double MOVED_KEYS_FACTOR = 1.25;

  /**
   * Random hashing hardly ever exceeds its mean by this many standard deviations. Can cause a
   * violation of key placement.
   */
  public static final double PLACEMENT_DEVIATIONS = 5.0;

  /**
   * A healthy commit may be in doubt for this long, however short the final phase. Can cause {@code
   * in-doubt-for-ever}.
   */
  public static final Duration SHORTEST_DOUBT = Duration.ofSeconds(1);

  // The reaction time of a cluster.

  /**
   * A fault lasts this many times the reaction, because election timeouts are commonly chosen at
   * random, up to twice their minimum. Can cause a pass without a failover.
   */
  public static final int REACTION_MARGIN = 2;

  /**
   * A sample of this many operations for each node hardly ever lacks the work of one, even if that
   * has less than its share. Can cause a reaction time that is too short.
   */
  public static final int SAMPLE_PER_NODE = 50;

  /**
   * An ordinary failure that this many such samples lack is too rare to form a series. Can cause
   * {@code unavailable}.
   */
  public static final int USUAL_SAMPLES = 4;

  /**
   * Fewer failures between successes may be chance, and are no outage of some keys. Can cause a
   * pass despite a short outage of that kind.
   */
  public static final int SERIES_FAILURES = 10;

  /**
   * By how many standard deviations ordinary failures may be more frequent under a fault than
   * without. Can cause a pass despite an outage of a few keys, or else {@code goal-missed}.
   */
  public static final int REFUSAL_DEVIATIONS = 3;

  /**
   * Failures may be rare, so a sample is this many times as long as their longest interval. Can
   * cause a reaction time that is too short.
   */
  public static final int SAMPLE_INTERVALS = 10;

  /**
   * The measurement ends after as many takeovers as the smallest cluster with a minority can have.
   * Can cause a reaction time that is too short for a slower node.
   */
  public static final int TAKEOVERS = 3;

  /**
   * The leadership does not settle if it changes in this many rounds of a flapping follower. One
   * change may be a handover to a preferred leader, and another a coincidence. Can cause {@code
   * unavailable}.
   */
  public static final int UNSETTLED_ROUNDS = 3;

  // Exploration.

  /**
   * A simulated system that still fails after this many recovery times is not merely slow. Can
   * cause the failure {@code no recovery}.
   */
  public static final int STALL_FACTOR = 10;

  /**
   * A failure depends on timing, and so gets this many attempts to recur on a fresh cluster. Can
   * cause an inconclusive exploration instead of a failure.
   */
  public static final int FRESH_ATTEMPTS = 3;

  // Imported files.

  /**
   * Fewer distinct results that were never written may all be garbage by chance. Can cause {@code
   * unreadable-history} instead of {@code thin-air-read}.
   */
  public static final int UNRELATED_RESULTS = 10;

  private Thresholds() {}
}
