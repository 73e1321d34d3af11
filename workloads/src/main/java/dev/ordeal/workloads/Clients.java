package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.finalstate.Acknowledgements;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Handlers;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Ready-made clients for the standard workloads. They adapt distributed objects that implement a
 * JDK interface, as in Hazelcast, Redisson or Infinispan, or any pair of read and write methods:
 *
 * <pre>{@code
 * Locks.exclusive(node -> Clients.lock(redisson(node).getLock("lock")))
 * }</pre>
 *
 * <p>If an adapted method throws, the operation is recorded as {@linkplain
 * dev.ordeal.harness.client.Outcomes indeterminate}, unless the connector classifies the exception
 * differently. Use {@link Handlers#closing} to close a resource together with the client.
 */
public final class Clients {
  private static final int LEADER_ATTEMPTS = 3;

  private Clients() {}

  /** Returns a client for {@link Locks#exclusive} that acquires with {@link Lock#tryLock()}. */
  public static Handlers lock(Lock lock) {
    return Client.on("acquire", op -> lock.tryLock() ? op.ok() : op.fail("held"))
        .on("release", op -> isReleased(lock) ? op.ok() : op.fail("not the holder"));
  }

  /**
   * Returns a client for the mutual exclusion workload {@link Locks#exclusive}. Use it for a lock
   * whose acquire call returns a key or a token that the holder must present to release the lock.
   *
   * @param taking tries to acquire the lock; returns the key, or null or false if another process
   *     holds the lock
   * @param releasing releases the lock; it is called only with a key that has not been released
   *     yet. If it throws, the key is kept and the release is attempted again. The immediate retry
   *     is skipped if the key is just {@code true}, because that key does not identify the holder
   */
  public static <K> Handlers lock(Callable<? extends @Nullable K> taking, Releasing<K> releasing) {
    var held = new AtomicReference<@Nullable K>();
    return Client.on(
            "acquire",
            op -> {
              K key = taking.call();
              if (key == null || Boolean.FALSE.equals(key)) {
                return op.fail("held");
              }
              held.set(key);
              return op.ok();
            })
        .on(
            "release",
            op -> {
              var key = held.get();
              if (key == null || (key instanceof Boolean && LockClient.isCleanup(op))) {
                return op.fail("not the holder");
              }
              releasing.release(key);
              held.set(null);
              return op.ok();
            });
  }

  /** A function that releases a lock. */
  @FunctionalInterface
  public interface Releasing<K> {
    /**
     * Releases the lock that was acquired with the given key. Returns when the caller no longer
     * holds the lock.
     */
    void release(K key) throws Exception;
  }

  private static boolean isReleased(Lock lock) {
    try {
      lock.unlock();
      return true;
    } catch (IllegalMonitorStateException notMine) {
      return false;
    }
  }

  /**
   * Returns a client for {@link Ids}.
   *
   * @param next returns an id: an integer of any size, a string or a {@link UUID}
   */
  public static Handlers ids(Callable<?> next) {
    return Client.on(
        "generate",
        op -> {
          Object id = next.call();
          return op.ok(id instanceof UUID ? id.toString() : id);
        });
  }

  /**
   * Returns a client for {@link Elections} that queries a node for the current leader.
   *
   * @param leader returns the name of the leader, or null if there is none or the node does not
   *     know it
   */
  public static Handlers leader(Node node, Callable<? extends @Nullable String> leader) {
    return Client.on("leader", op -> op.ok(view(node, leader.call())));
  }

  /**
   * Returns a client for {@link Elections} that gets the leader and the term by separate calls. The
   * client reads the term both before and after it reads the leader, and discards the result if the
   * term has changed. Prefer {@link #leaderAndTerm} if one call returns both.
   *
   * @param term returns the number of the election that the leader won
   */
  public static Handlers leader(
      Node node, Callable<? extends @Nullable String> leader, Callable<Long> term) {
    return Client.on(
        "leader",
        op -> {
          Long before = term.call();
          for (int attempt = 0; attempt < LEADER_ATTEMPTS; attempt++) {
            String name = leader.call();
            Long after = term.call();
            if (Objects.equals(before, after)) {
              return op.ok(view(node, name, after));
            }
            before = after;
          }
          return op.fail(FailureCause.ERROR, "the term kept changing while the leader was read");
        });
  }

  /**
   * Returns a client for {@link Elections} that gets the leader and the term by one atomic call.
   *
   * <p>The call returns the leader's node name, or null if this node knows of no leader, and the
   * term:
   *
   * <pre>{@code
   * Clients.leaderAndTerm(node, () -> {
   *   var status = raft.status();
   *   return new Clients.Leadership(status.leader(), status.term());
   * })
   * }</pre>
   */
  public static Handlers leaderAndTerm(Node node, Callable<Leadership> status) {
    return Client.on(
        "leader",
        op -> {
          Leadership seen = status.call();
          return op.ok(view(node, seen.leader(), seen.term()));
        });
  }

  /**
   * A node's view of the election at one instant.
   *
   * @param leader the name of the leader, or null if the node knows of none
   * @param term the number of the election that the leader won
   */
  public record Leadership(@Nullable String leader, long term) {}

  private static Map<String, @Nullable Object> view(
      Node node, @Nullable String leader, @Nullable Long term) {
    var view = view(node, leader);
    view.put("term", term);
    return view;
  }

  private static Map<String, @Nullable Object> view(Node node, @Nullable String leader) {
    var view = new LinkedHashMap<String, @Nullable Object>();
    view.put("node", node.name());
    view.put("leader", leader);
    return view;
  }

  /**
   * Returns a client for {@link Jobs} that uses the given queue. A dequeue removes the job
   * permanently, so an acknowledgement does nothing.
   */
  public static Handlers jobs(Queue<Long> queue) {
    return Client.on("enqueue", op -> queue.offer(number(op)) ? op.ok() : op.fail("full"))
        .on("dequeue", op -> op.ok(queue.poll()))
        .on("ack", op -> op.ok(Acknowledgements.REMOVED_ON_DEQUEUE));
  }

  /**
   * Returns a client for {@link Jobs} that enqueues, dequeues and acknowledges jobs with the given
   * functions.
   *
   * @param taking returns the next job, or null if there is none
   */
  public static Handlers jobs(
      Accepting putting, Callable<? extends @Nullable Long> taking, Accepting done) {
    return Client.does("enqueue", op -> putting.accept(number(op)))
        .on("dequeue", op -> op.ok(taking.call()))
        .does("ack", op -> done.accept(number(op)));
  }

  /**
   * Returns a client for {@link Sets} that uses the given collection. An add succeeds even if the
   * element is already present, as it may be after a retry.
   */
  public static Handlers set(Collection<Long> set) {
    return set(set::add, () -> set);
  }

  /**
   * Returns a client for the {@link Sets} workload that adds elements and reads the set with the
   * given functions. {@code reading} returns null to report that the set does not exist, as when
   * its table or collection is gone. Its elements then count as lost, and the verdict gives that
   * reason, whereas an exception is only a failed read.
   */
  public static Handlers set(
      Accepting adding, Callable<? extends @Nullable Collection<Long>> reading) {
    return Client.does("add", op -> adding.accept(number(op)))
        .on("read", op -> op.ok(elements(reading.call())));
  }

  /**
   * Returns a client for the {@link Logs} workload that appends entries and reads the log with the
   * given functions. {@code reading} returns null to report that the log does not exist, as when
   * its stream or topic is gone. Its entries then count as lost, and the verdict gives that reason,
   * whereas an exception is only a failed read.
   */
  public static Handlers log(
      Accepting appending, Callable<? extends @Nullable List<Long>> reading) {
    return Client.does("append", op -> appending.accept(number(op)))
        .on("read", op -> op.ok(elements(reading.call())));
  }

  /** Returns a client for {@link OffsetLogs} that calls the given one, and closes it. */
  public static Handlers offsetLog(LogClient log) {
    return new LogHandlers(log).handlers();
  }

  private static @Nullable List<?> elements(@Nullable Collection<?> found) {
    return found == null ? null : new ArrayList<>(found);
  }

  /** An action that takes a number and may throw a checked exception. */
  @FunctionalInterface
  public interface Accepting {
    /** Performs the action, and returns when it has completed. */
    void accept(long number) throws Exception;
  }

  /** Returns a client for {@link Stores} that reads and writes the given map. */
  public static Handlers store(Map<Long, Long> map) {
    return store(map::get, map::put);
  }

  /** Returns a client for {@link Stores} that reads and writes keys with the given functions. */
  public static Handlers store(Reading reading, Writing writing) {
    return Client.on("read", op -> op.ok(Arrays.asList(pair(op).get(0), reading.read(part(op, 0)))))
        .does("write", op -> writing.write(part(op, 0), part(op, 1)));
  }

  /** A function that reads the value of a key. */
  @FunctionalInterface
  public interface Reading {
    /** Returns the value of the key, or null if the key is absent. */
    @Nullable Long read(long key) throws Exception;
  }

  /** A function that writes the value of a key. */
  @FunctionalInterface
  public interface Writing {
    /** Writes the value of the key, and returns when the write has been acknowledged. */
    void write(long key, long value) throws Exception;
  }

  private static Long number(Op op) {
    if (op.value() instanceof Long number) {
      return number;
    }
    throw new IllegalArgumentException(
        op.f() + " requires an integer input, but was " + op.value());
  }

  private static List<?> pair(Op op) {
    if (op.value() instanceof List<?> pair && pair.size() == 2) {
      return pair;
    }
    throw new IllegalArgumentException(
        op.f() + " requires a [key value] input, but was " + op.value());
  }

  private static long part(Op op, int index) {
    return pair(op).get(index) instanceof Long number ? number : number(op);
  }
}
