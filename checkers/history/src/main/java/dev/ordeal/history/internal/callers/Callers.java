package dev.ordeal.history.internal.callers;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records which client ran an indeterminate operation of an imported history. A process ends with
 * such an operation. If the client continues, the operation therefore has a process of its own, and
 * its error names the client.
 */
public final class Callers {
  private static final String CLIENT = "on-behalf-of";

  private Callers() {}

  /** Returns a completion whose error also names the process of its client. */
  public static Op marked(Op info, int client) {
    var error = new LinkedHashMap<String, Object>(Map.of(CLIENT, (long) client));
    Optional.ofNullable(info.error()).ifPresent(why -> error.put("error", why));
    return new Op(
        info.index(),
        info.time(),
        info.process(),
        info.type(),
        info.f(),
        info.value(),
        error,
        info.cause());
  }

  /** Returns the process of the client for each process that stands in for one. */
  public static Map<Integer, Integer> in(History history) {
    var clients = new HashMap<Integer, Integer>();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Op.Type.INFO
          && history.process(at) != Op.NEMESIS
          && history.get(at).error() instanceof Map<?, ?> error
          && error.get(CLIENT) instanceof Long client) {
        clients.put(history.process(at), client.intValue());
      }
    }
    return clients;
  }

  /** Returns the error that a completion had before it was marked. */
  public static @Nullable Object ownError(Op op) {
    return op.error() instanceof Map<?, ?> error && error.containsKey(CLIENT)
        ? error.get("error")
        : op.error();
  }

  /**
   * Returns the history in which each stand-in belongs to its client's process, and the client
   * continues with the stand-in's number. Only that orders an indeterminate operation after its
   * client's previous one, unless their times do. The result is empty if it would add no order.
   *
   * @param isTimed whether the check respects real time
   */
  public static Optional<History> rejoined(
      History history, Map<Integer, Integer> clients, boolean isTimed) {
    var current = new HashMap<Integer, Integer>();
    var lastEnds = new HashMap<Integer, Long>();
    int[] processes = new int[history.size()];
    boolean addsOrder = false;
    for (int at = 0; at < processes.length; at++) {
      int process = history.process(at);
      int client = clients.getOrDefault(process, process);
      processes[at] = current.getOrDefault(client, client);
      if (process == client && history.type(at) == Op.Type.OK) {
        lastEnds.put(client, history.time(at));
      } else if (process != client && history.type(at) == Op.Type.INFO) {
        current.put(client, process);
        addsOrder |=
            !isTimed || lastEnds.getOrDefault(client, -1L) == history.time(history.partner(at));
      }
    }
    if (!addsOrder) {
      return Optional.empty();
    }
    var all = History.builder();
    history.forEach(op -> all.add(op.withProcess(processes[op.index()])));
    return Optional.of(all.build());
  }
}
