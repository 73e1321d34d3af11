package dev.ordeal.workloads.internal.logs;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The operations of the consumers. It follows the events of each client, which include those of a
 * check between two faults.
 *
 * @param consumers the state of each client that has had an event
 * @param gate null if commits may be lost
 * @param count the number of operations so far
 */
record Consuming(
    List<String> keys,
    boolean hasGroups,
    Map<Integer, State> consumers,
    @Nullable CommitGate gate,
    long count)
    implements Generator {
  private static final int SEEKS_ONE_IN = 50;
  private static final int LEAVES_ONE_IN = 200;

  /** What a client last did successfully; nothing after any failure, which may have replaced it. */
  enum Attached {
    NOT,
    BY_SEEK,
    TO_GROUP
  }

  /**
   * One client.
   *
   * @param next the offsets after the records that it has polled
   * @param backlog where its next voluntary seek goes, which is where it was at the last one
   * @param uncommitted the offsets that it is to commit
   * @param hasRead whether it has read the committed offsets since it polled those
   */
  record State(
      Attached attached,
      Map<String, Long> next,
      Map<String, Long> backlog,
      Map<String, Long> uncommitted,
      boolean hasRead) {
    State with(Attached changed) {
      return new State(changed, next, backlog, Map.of(), false);
    }

    State afterRead() {
      return new State(attached, next, backlog, uncommitted, true);
    }
  }

  static Consuming of(List<String> keys, boolean hasGroups) {
    return new Consuming(keys, hasGroups, Map.of(), null, 0);
  }

  Consuming with(CommitGate changed) {
    return new Consuming(keys, hasGroups, consumers, changed, count);
  }

  /** Returns the number of the first consumer. A single client both sends and polls. */
  static int first(int clients) {
    return Math.min(clients - 1, LogLoad.producers(clients));
  }

  boolean isMember(int client, int clients) {
    return hasGroups && client >= first(clients) && (client - first(clients)) % 2 == 0;
  }

  State state(int client) {
    State known = consumers.get(client);
    return known != null
        ? known
        : new State(
            Attached.NOT, LogOps.beginnings(keys), LogOps.beginnings(keys), Map.of(), false);
  }

  private Consuming with(int client, State state, long newCount) {
    var all = new HashMap<>(consumers);
    all.put(client, state);
    return new Consuming(keys, hasGroups, all, gate, newCount);
  }

  @Override
  public Next next(Context context) {
    int clients = context.processes().concurrency();
    var free = context.free().clients().slots(first(clients), clients);
    if (free.isEmpty()) {
      return new Pending(Long.MAX_VALUE, this);
    }
    RandomGenerator random = context.random(count);
    int process = free.pick(random.nextLong());
    int client = process % clients;
    State state = state(client);
    Op op =
        isMember(client, clients)
            ? ofMember(state, process, context, random)
            : ofSeeker(state, random);
    if (op.f().equals("seek") && state.attached == Attached.BY_SEEK) {
      state = new State(state.attached, state.next, state.next, Map.of(), false);
    }
    return new Emit(
        op.withProcess(process).withTime(context.time()), with(client, state, count + 1));
  }

  private static Op ofSeeker(State state, RandomGenerator random) {
    if (state.attached != Attached.BY_SEEK) {
      return Op.invoke("seek", state.next);
    }
    return random.nextInt(SEEKS_ONE_IN) == 0 ? Op.invoke("seek", state.backlog) : LogOps.POLL;
  }

  /** A seek takes a member out of the group, so that the others rebalance. */
  private Op ofMember(State state, int process, Context context, RandomGenerator random) {
    if (state.attached != Attached.TO_GROUP) {
      return Op.invoke("subscribe", keys);
    } else if (random.nextInt(LEAVES_ONE_IN) == 0) {
      return Op.invoke("seek", state.next);
    } else if (!state.hasRead) {
      return state.uncommitted.isEmpty() ? LogOps.POLL : Op.invoke("committed", keys);
    }
    var offsets =
        gate == null ? state.uncommitted : gate.admit(process, state.uncommitted, context);
    return offsets.isEmpty() ? LogOps.POLL : Op.invoke("commit", offsets);
  }

  @Override
  public Generator update(Context context, Op event) {
    Consuming updated = after(event, context.processes().concurrency());
    return gate == null ? updated : updated.with(gate.after(event));
  }

  Consuming after(Op event, int clients) {
    if (event.isNemesis() || !event.type().completes()) {
      return this;
    }
    int client = event.process() % clients;
    State state = state(client);
    if (event.type() != Op.Type.OK) {
      return with(client, state.with(Attached.NOT), count);
    }
    return switch (event.f()) {
      case "seek" -> with(client, state.with(Attached.BY_SEEK), count);
      case "subscribe" -> with(client, state.with(Attached.TO_GROUP), count);
      case "commit" -> with(client, state.with(state.attached), count);
      case "committed" -> with(client, state.afterRead(), count);
      case "poll" -> with(client, polled(state, LogOps.nextOffsets(event)), count);
      default -> this;
    };
  }

  private static State polled(State state, Map<String, Long> next) {
    return new State(state.attached, LogOps.advanced(state.next, next), state.backlog, next, false);
  }
}
