package dev.ordeal.systems.commit;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import dev.ordeal.systems.service.ReplayWindow;
import dev.ordeal.systems.transaction.TxnOp;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards client transactions from any node to the two-phase commit coordinator, which begins each
 * transaction at most once.
 *
 * <p>Each forwarded transaction is a numbered call that is addressed to one incarnation (process
 * lifetime) of the coordinator. That incarnation accepts each call number once. A call is resent
 * only if the sender did not yet know any incarnation to address it to. If the coordinator has
 * restarted and therefore rejects a call, the outcome is indeterminate: the rejected message may be
 * a duplicate of one that the coordinator executed before the restart.
 *
 * <p>If the coordinator was silent for the entire duration of a call, later calls fail without
 * being sent until the coordinator responds again. Their clients thus get a definite failure.
 */
final class Relay {
  private final NodeContext context;
  private final String coordinator;
  private final BiConsumer<List<TxnOp>, Consumer<Map<String, @Nullable Object>>> begin;
  private final ReplayWindow taken = new ReplayWindow();
  private final Map<Long, Call> calls = new TreeMap<>();
  private long numbers;
  private long heard;
  private boolean silent;

  /**
   * A forwarded transaction whose client is waiting for the response.
   *
   * @param to the coordinator incarnation that the call is addressed to, or 0 if none was known
   */
  private record Call(
      List<TxnOp> ops,
      long to,
      long began,
      Consumer<Map<String, @Nullable Object>> answer,
      Runnable cancelTimer) {
    Call to(long life) {
      return new Call(ops, life, began, answer, cancelTimer);
    }
  }

  /**
   * Creates a relay to the given coordinator.
   *
   * @param begin begins a transaction, if this node is the coordinator
   */
  Relay(
      NodeContext context,
      String coordinator,
      BiConsumer<List<TxnOp>, Consumer<Map<String, @Nullable Object>>> begin) {
    this.context = context;
    this.coordinator = coordinator;
    this.begin = begin;
    this.heard = context.host().now();
  }

  private String session() {
    return context.name() + "." + context.life();
  }

  /** Forwards a transaction to the coordinator. */
  void call(List<TxnOp> ops, Consumer<Map<String, @Nullable Object>> answer) {
    if (silent) {
      context.send(coordinator, Bodies.of("type", "hello", "life", context.life()));
      answer.accept(
          ErrorCode.TEMPORARILY_UNAVAILABLE.body(
              "the coordinator " + coordinator + " is not responding"));
      return;
    }
    long id = ++numbers;
    Runnable cancel = context.host().after(context.timings().timeout(), () -> expire(id));
    long to = context.lives().of(coordinator);
    submit(id, new Call(ops, to, context.host().now(), answer, cancel));
  }

  private void submit(long id, Call call) {
    calls.put(id, call);
    context.send(
        coordinator,
        Bodies.of(
            "type",
            "submit",
            "session",
            session(),
            "id",
            id,
            "to",
            call.to,
            "ops",
            TxnOp.plain(call.ops)));
  }

  private void expire(long id) {
    Call call = calls.remove(id);
    if (call != null) {
      silent = heard - call.began < 0;
      call.answer.accept(
          ErrorCode.TIMEOUT.body("no response from " + coordinator + ": it may have happened"));
    }
  }

  /** Records that a message arrived from a node, which may be the coordinator. */
  void heard(String from) {
    if (from.equals(coordinator)) {
      heard = context.host().now();
      silent = false;
    }
  }

  /** Handles a message from another node's relay. */
  void receive(String src, Map<String, @Nullable Object> body) {
    long id = Bodies.number(body, "id");
    String session = Bodies.text(body, "session");
    switch (Bodies.type(body)) {
      case "submit" -> submitted(src, session, id, body);
      case "misaddressed" -> {
        long life = Bodies.number(body, "life");
        context.lives().learn(coordinator, life);
        if (session.equals(session())) {
          misaddressed(id, life);
        }
      }
      default -> {
        Call call = session.equals(session()) ? calls.remove(id) : null;
        if (call != null) {
          call.cancelTimer.run();
          call.answer.accept(Bodies.fields(body, "answer"));
        }
      }
    }
  }

  /**
   * Handles a call that was rejected because it was addressed to an earlier incarnation of the
   * coordinator.
   */
  private void misaddressed(long id, long life) {
    Call call = calls.get(id);
    if (call != null && call.to == 0) {
      submit(id, call.to(context.lives().of(coordinator)));
    } else if (call != null && call.to < life) {
      call.cancelTimer.run();
      expire(id);
    }
  }

  private void submitted(String src, String session, long id, Map<String, @Nullable Object> body) {
    if (Bodies.number(body, "to") != context.life()) {
      context.send(
          src,
          Bodies.of("type", "misaddressed", "session", session, "id", id, "life", context.life()));
    } else if (taken.isNew(session, id)) {
      begin.accept(
          TxnOp.in(body),
          answer ->
              context.send(
                  src,
                  Bodies.of("type", "submitted", "session", session, "id", id, "answer", answer)));
    }
  }
}
