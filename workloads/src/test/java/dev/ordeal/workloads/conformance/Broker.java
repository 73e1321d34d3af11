package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.client.Client;
import dev.ordeal.workloads.Clients;
import java.time.Duration;
import java.util.AbstractQueue;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;

/**
 * The conformance suite's reference job queue. It records which jobs it lost or delivered twice, as
 * the ground truth for the verdict.
 */
final class Broker implements Remote.Service {
  /** Bugs that apply only to queues. */
  enum QueueBug {
    /** A job is removed when it is delivered, although the queue claims to redeliver. */
    NEVER_REDELIVERS
  }

  private static final int SOME = 20;

  private final Testbed testbed;

  /**
   * The delay after which an unacknowledged job is redelivered; empty if delivery removes the job.
   */
  private final Optional<Duration> redelivery;

  private final boolean needsAck;

  /** The earliest time of the next delivery of each job in the broker. */
  private final Map<Long, Long> visibleAt = new LinkedHashMap<>();

  private final Set<Long> enqueued = new HashSet<>();
  private final Set<Long> received = new HashSet<>();
  private final Set<Long> acknowledged = new HashSet<>();
  private final Set<Long> lost = new HashSet<>();
  private final long lag;
  private long silentUntil;
  private int toDrop;
  private boolean hasFinalRead;
  private long indeterminate;

  /**
   * Creates an empty queue.
   *
   * @param needsAck whether a job must be redelivered until a client acknowledges it
   */
  Broker(Testbed testbed, Optional<Duration> redelivery, boolean needsAck) {
    this.testbed = testbed;
    this.redelivery = redelivery;
    this.needsAck = needsAck;
    lag = testbed.has(Quirk.LATE_EFFECTS) ? testbed.upTo(ofSeconds(5)) : 0;
    if (testbed.has(Quirk.EMPTY_POLLS)) {
      testbed.onHeal(() -> silentUntil = testbed.now() + testbed.upTo(ofSeconds(5)));
    }
    testbed.after(
        testbed.upTo(Testbed.TIME.dividedBy(3)),
        () ->
            toDrop =
                testbed.has(DataBug.LOSES_ONE) ? 1 : testbed.has(DataBug.LOSES_SOME) ? SOME : 0);
    if (testbed.has(DataBug.LOSES_ALL)) {
      testbed.onKill(victims -> loseAll());
    }
    testbed.atEnd(this::checkFinalState);
  }

  private void loseAll() {
    lost.addAll(visibleAt.keySet());
    visibleAt.clear();
  }

  /** Without redelivery, each indeterminate dequeue hides the loss of one job. */
  private void checkFinalState() {
    long missing =
        lost.stream()
            .filter(job ->
                enqueued.contains(job) && !(needsAck ? acknowledged : received).contains(job))
            .count();
    if (missing > (redelivery.isPresent() ? 0 : indeterminate)) {
      testbed.violated();
    }
  }

  @Override
  public Object serve(String node, String method, long[] arguments) {
    switch (method) {
      case "enqueue" -> enqueue(arguments[0]);
      case "ack" -> acknowledge(arguments[0]);
      default -> {
        return dequeue();
      }
    }
    return null;
  }

  private void enqueue(long job) {
    if (testbed.isResponding()) {
      enqueued.add(job);
    }
    if (toDrop-- > 0 || testbed.has(DataBug.DOES_NOTHING)) {
      lost.add(job);
    } else {
      visibleAt.put(job, testbed.now() + lag);
    }
  }

  private void acknowledge(long job) {
    boolean isForgotten = testbed.has(Quirk.REDELIVERY) || testbed.has(DataBug.APPLIES_TWICE);
    if (!isForgotten || !testbed.chance(0.05)) {
      visibleAt.remove(job);
    } else if (needsAck && testbed.isResponding()) {
      testbed.violated();
    }
  }

  private Long dequeue() {
    if (testbed.isHealed() && !hasFinalRead && testbed.has(DataBug.LOSES_AFTER_FINAL_READ)) {
      hasFinalRead = true;
      testbed.after(1, this::loseAll);
    }
    if (testbed.now() < silentUntil || testbed.has(Quirk.EMPTY_POLLS) && testbed.chance(0.2)) {
      return null;
    }
    var next =
        visibleAt.entrySet().stream().filter(job -> job.getValue() <= testbed.now()).findFirst();
    return next.map(job -> deliver(job.getKey())).orElse(null);
  }

  private long deliver(long job) {
    if (testbed.isResponding() && !received.add(job) && redelivery.isEmpty()) {
      testbed.violated();
    }
    if (testbed.has(QueueBug.NEVER_REDELIVERS)) {
      visibleAt.remove(job);
      lost.add(job);
    } else if (redelivery.isPresent()) {
      visibleAt.put(job, testbed.now() + redelivery.get().toNanos());
    } else if (!testbed.has(DataBug.APPLIES_TWICE) || !testbed.chance(0.05)) {
      visibleAt.remove(job);
    }
    return job;
  }

  /** Returns clients that call the three methods of a broker. */
  Client.Connector connector() {
    return Remote.connector(
        testbed,
        this,
        remote ->
            Clients.jobs(
                job -> remote.write("enqueue", job),
                () -> take(remote),
                job -> {
                  if (redelivery.isPresent()) {
                    acknowledged.add(job);
                    remote.write("ack", job);
                  }
                }));
  }

  /** Returns clients that see the broker as a {@link java.util.Queue}. */
  Client.Connector queueConnector() {
    return Remote.library(testbed, this, remote -> Clients.jobs(new RemoteQueue(remote)));
  }

  private Long take(Remote remote) throws Exception {
    long timeouts = testbed.timeouts();
    try {
      Long job = (Long) remote.write("dequeue");
      if (job != null) {
        received.add(job);
      }
      return job;
    } finally {
      indeterminate += testbed.timeouts() - timeouts;
    }
  }

  private final class RemoteQueue extends AbstractQueue<Long> {
    private final Remote remote;

    RemoteQueue(Remote remote) {
      this.remote = remote;
    }

    @Override
    public boolean offer(Long job) {
      return unchecked(() -> remote.write("enqueue", job)) == null;
    }

    @Override
    public Long poll() {
      return unchecked(() -> take(remote));
    }

    @Override
    public Long peek() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Iterator<Long> iterator() {
      throw new UnsupportedOperationException();
    }

    @Override
    public int size() {
      throw new UnsupportedOperationException();
    }
  }

  private static <T> T unchecked(Callable<T> call) {
    try {
      return call.call();
    } catch (Exception failure) {
      throw new CompletionException(failure);
    }
  }
}
