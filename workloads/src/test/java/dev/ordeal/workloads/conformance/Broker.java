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

  private final World world;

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
  Broker(World world, Optional<Duration> redelivery, boolean needsAck) {
    this.world = world;
    this.redelivery = redelivery;
    this.needsAck = needsAck;
    lag = world.has(Quirk.LATE_EFFECTS) ? world.upTo(ofSeconds(5)) : 0;
    if (world.has(Quirk.EMPTY_POLLS)) {
      world.onHeal(() -> silentUntil = world.now() + world.upTo(ofSeconds(5)));
    }
    world.after(
        world.upTo(World.TIME.dividedBy(3)),
        () -> toDrop = world.has(DataBug.LOSES_ONE) ? 1 : world.has(DataBug.LOSES_SOME) ? SOME : 0);
    if (world.has(DataBug.LOSES_ALL)) {
      world.onKill(victims -> loseAll());
    }
    world.atEnd(this::checkFinalState);
  }

  private void loseAll() {
    lost.addAll(visibleAt.keySet());
    visibleAt.clear();
  }

  /** Without redelivery, each indeterminate dequeue hides the loss of one job. */
  private void checkFinalState() {
    long missing =
        lost.stream()
            .filter(
                job ->
                    enqueued.contains(job) && !(needsAck ? acknowledged : received).contains(job))
            .count();
    if (missing > (redelivery.isPresent() ? 0 : indeterminate)) {
      world.violated();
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
    if (world.isResponding()) {
      enqueued.add(job);
    }
    if (toDrop-- > 0 || world.has(DataBug.DOES_NOTHING)) {
      lost.add(job);
    } else {
      visibleAt.put(job, world.now() + lag);
    }
  }

  private void acknowledge(long job) {
    boolean isForgotten = world.has(Quirk.REDELIVERY) || world.has(DataBug.APPLIES_TWICE);
    if (!isForgotten || !world.chance(0.05)) {
      visibleAt.remove(job);
    } else if (needsAck && world.isResponding()) {
      world.violated();
    }
  }

  private Long dequeue() {
    if (world.isHealed() && !hasFinalRead && world.has(DataBug.LOSES_AFTER_FINAL_READ)) {
      hasFinalRead = true;
      world.after(1, this::loseAll);
    }
    if (world.now() < silentUntil || world.has(Quirk.EMPTY_POLLS) && world.chance(0.2)) {
      return null;
    }
    var next =
        visibleAt.entrySet().stream().filter(job -> job.getValue() <= world.now()).findFirst();
    return next.map(job -> deliver(job.getKey())).orElse(null);
  }

  private long deliver(long job) {
    if (world.isResponding() && !received.add(job) && redelivery.isEmpty()) {
      world.violated();
    }
    if (world.has(QueueBug.NEVER_REDELIVERS)) {
      visibleAt.remove(job);
      lost.add(job);
    } else if (redelivery.isPresent()) {
      visibleAt.put(job, world.now() + redelivery.get().toNanos());
    } else if (!world.has(DataBug.APPLIES_TWICE) || !world.chance(0.05)) {
      visibleAt.remove(job);
    }
    return job;
  }

  /** Returns clients that call the three methods of a broker. */
  Client.Connector connector() {
    return Remote.connector(
        world,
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
    return Remote.library(world, this, remote -> Clients.jobs(new RemoteQueue(remote)));
  }

  private Long take(Remote remote) throws Exception {
    long timeouts = world.timeouts();
    try {
      Long job = (Long) remote.write("dequeue");
      if (job != null) {
        received.add(job);
      }
      return job;
    } finally {
      indeterminate += world.timeouts() - timeouts;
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
