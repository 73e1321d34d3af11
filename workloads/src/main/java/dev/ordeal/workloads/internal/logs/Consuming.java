package dev.ordeal.workloads.internal.logs;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The operations of the consumers. It follows the events of each client, which include those of a
 * check between two faults.
 *
 * @param consumers the state of each client that has had an event
 * @param count the number of operations so far
 */
record Consuming(List<String> keys, boolean hasGroups, Map<Integer, State> consumers, long count)
    implements Generator {
  private static final int SEEKS_ONE_IN = 50;
  private static final int LEAVES_ONE_IN = 200;
  private static final int READS_COMMITTED_ONE_IN = 20;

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
   */
  record State(
      Attached attached,
      Map<String, Long> next,
      Map<String, Long> backlog,
      Map<String, Long> uncommitted) {
    State with(Attached changed) {
      return new State(changed, next, backlog, Map.of());
    }
  }

  static Consuming of(List<String> keys, boolean hasGroups) {
    return new Consuming(keys, hasGroups, Map.of(), 0);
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
        : new State(Attached.NOT, LogOps.beginnings(keys), LogOps.beginnings(keys), Map.of());
  }

  private Consuming with(int client, State state, long newCount) {
    var all = new HashMap<>(consumers);
    all.put(client, state);
    return new Consuming(keys, hasGroups, all, newCount);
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
    Op op = isMember(client, clients) ? ofMember(state, random) : ofSeeker(state, random);
    if (op.f().equals("seek") && state.attached == Attached.BY_SEEK) {
      state = new State(state.attached, state.next, state.next, Map.of());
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
  private Op ofMember(State state, RandomGenerator random) {
    if (state.attached != Attached.TO_GROUP) {
      return Op.invoke("subscribe", keys);
    } else if (random.nextInt(LEAVES_ONE_IN) == 0) {
      return Op.invoke("seek", state.next);
    } else if (!state.uncommitted.isEmpty()) {
      return Op.invoke("commit", state.uncommitted);
    }
    return random.nextInt(READS_COMMITTED_ONE_IN) == 0 ? Op.invoke("committed", keys) : LogOps.POLL;
  }

  @Override
  public Generator update(Context context, Op event) {
    return after(event, context.processes().concurrency());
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
      case "poll" -> with(client, polled(state, LogOps.nextOffsets(event)), count);
      default -> this;
    };
  }

  private static State polled(State state, Map<String, Long> next) {
    return new State(state.attached, LogOps.advanced(state.next, next), state.backlog, next);
  }
}
