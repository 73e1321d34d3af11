package dev.ordeal.history.internal.callers;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records which client ran an indeterminate operation of an imported history. A process ends with
 * such an operation. If the client continues, the operation therefore has a process of its own, and
 * a checker finds the client in a mark on its invocation. The operation follows the earlier ones
 * that its client completed, and precedes nothing.
 */
public final class Callers {
  private static final String CLIENT = "on-behalf-of";

  private Callers() {}

  /**
   * Returns the history for a checker, in which the invocations of stand-ins name their clients. An
   * operation that was given a result after all returns to its client's process.
   *
   * @param clients the client of each process that stands in for one
   * @param needsCallers whether clients matter even where the times imply their order
   */
  public static History marked(
      History history, Map<Integer, Integer> clients, boolean needsCallers) {
    if (clients.isEmpty() || !(needsCallers || addsOrder(history, clients))) {
      return history;
    }
    var all = History.builder();
    for (int at = 0; at < history.size(); at++) {
      Op op = history.get(at);
      Integer client = clients.get(op.process());
      if (client == null || op.type() == Op.Type.INFO) {
        all.add(op);
      } else {
        all.add(isIndeterminate(history, at) ? marked(op, client) : op.withProcess(client));
      }
    }
    return all.build();
  }

  /** Returns the invocation of an indeterminate operation with a mark that names its client. */
  public static Op marked(Op invocation, int client) {
    return withError(invocation, Map.of(CLIENT, (long) client));
  }

  /** Returns an op without its mark. */
  public static Op unmarked(Op op) {
    return mark(op) == null ? op : withError(op, null);
  }

  /** Returns the process of the client that invoked the operation at a position. */
  public static int client(History history, int invocation) {
    Long client = isIndeterminate(history, invocation) ? mark(history.get(invocation)) : null;
    return client == null ? history.process(invocation) : client.intValue();
  }

  /** Returns the process of the client for each process that stands in for one. */
  public static Map<Integer, Integer> in(History history) {
    var clients = new HashMap<Integer, Integer>();
    for (int at = 0; at < history.size(); at++) {
      int client = client(history, at);
      if (client != history.process(at)) {
        clients.put(history.process(at), client);
      }
    }
    return clients;
  }

  /**
   * Returns the history in which each stand-in belongs to its client's process, and the client
   * continues with the stand-in's number. A session is a sequence, so only this history orders an
   * indeterminate operation after the earlier ones of its session.
   */
  public static History rejoined(History history, Map<Integer, Integer> clients) {
    var current = new HashMap<Integer, Integer>();
    var all = History.builder();
    for (Op op : history) {
      int client = clients.getOrDefault(op.process(), op.process());
      all.add(op.withProcess(current.getOrDefault(client, client)));
      if (op.process() != client && op.type() == Op.Type.INFO) {
        current.put(client, op.process());
      }
    }
    return all.build();
  }

  /** Returns whether a stand-in has a result, or begins at the time of the previous op. */
  private static boolean addsOrder(History history, Map<Integer, Integer> clients) {
    for (int at = 1; at < history.size(); at++) {
      boolean isTied = history.time(at) == history.time(at - 1) && isIndeterminate(history, at);
      if ((isTied || history.type(at) == Op.Type.OK) && clients.containsKey(history.process(at))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isIndeterminate(History history, int at) {
    return history.type(at) == Op.Type.INVOKE && history.outcome(at) == Op.Type.INFO;
  }

  private static @Nullable Long mark(Op op) {
    return op.error() instanceof Map<?, ?> error && error.get(CLIENT) instanceof Long client
        ? client
        : null;
  }

  private static Op withError(Op op, @Nullable Object error) {
    return new Op(op.index(), op.time(), op.process(), op.type(), op.f(), op.value(), error);
  }
}
