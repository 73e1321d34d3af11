package dev.ordeal.systems.cut;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import dev.ordeal.systems.replicated.DurableLog;
import dev.ordeal.systems.service.Calls;
import dev.ordeal.systems.service.KeyFields;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import dev.ordeal.systems.transaction.TxnOp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the nodes of the example bank that demonstrates distributed snapshots. Each
 * node is one branch of the bank. A transfer debits one account and is then acknowledged, and the
 * money reaches the other account asynchronously. A crash loses nothing, because each event is
 * durable in a log before any message reveals it.
 */
abstract class BranchNode extends ServiceNode {
  private static final Map<String, @Nullable Object> TOTAL = Bodies.of("type", "total");
  private static final Map<String, @Nullable Object> DONE = Bodies.of("type", "done");

  /** The response to a read of all accounts while a branch is not responding. */
  static final Map<String, @Nullable Object> SILENT =
      ErrorCode.TEMPORARILY_UNAVAILABLE.body("a branch is not responding");

  private final Duration timeout;
  private final Duration retry;
  private @Nullable Branch branch;
  private @Nullable DurableLog log;
  private @Nullable Calls calls;

  BranchNode(Duration timeout, Duration retry) {
    this.timeout = timeout;
    this.retry = retry;
  }

  /** Called at the first branch when a client reads all accounts. */
  abstract void total(Consumer<Map<String, @Nullable Object>> response);

  /** Called at each branch when the first branch requests its part. */
  abstract void part(Consumer<Map<String, @Nullable Object>> response);

  /** Called when a transfer is durable. */
  abstract void moved(Runnable response);

  /** Called after messages from another branch have been processed. */
  abstract void changed();

  @Override
  protected final void begin() {
    var found = new DurableLog(storage(), "log", host().random());
    var mine = new Branch(host().name(), host().nodes());
    mine.load(found.snapshot());
    for (long index = found.first(); index <= found.last(); index++) {
      mine.apply(found.get(index));
    }
    mine.mail().durable(mine.mail().posted());
    log = found;
    branch = mine;
    calls = new Calls(host(), this::execute, timeout);
    sendAgain();
    storage().whenDurable(this::resumed);
  }

  final Branch branch() {
    return started(branch);
  }

  private Calls calls() {
    return started(calls);
  }

  /** Calls every branch and passes on all responses, or an empty list if any call fails. */
  final void callAll(
      Map<String, @Nullable Object> call, Consumer<List<Map<String, @Nullable Object>>> then) {
    List<String> nodes = host().nodes();
    var responses = new ArrayList<Map<String, @Nullable Object>>();
    for (String node : nodes) {
      calls()
          .call(
              node,
              call,
              response -> {
                responses.add(response);
                if (responses.size() == nodes.size()) {
                  boolean silent =
                      responses.stream().anyMatch(one -> Bodies.type(one).equals("error"));
                  then.accept(silent ? List.of() : responses);
                }
              });
    }
  }

  private void sendAgain() {
    branch().mail().waiting().forEach(this::send);
    host().after(retry, this::sendAgain);
  }

  private void send(String dest) {
    host().send(dest, branch().mail().send(dest));
  }

  /** Applies an event and appends it to the log. */
  final void apply(Map<String, @Nullable Object> event) {
    branch().apply(event);
    started(log).append(event);
  }

  /**
   * Runs an action once all applied events are durable. Messages to other branches are held until
   * then.
   */
  final void whenDurable(Runnable then) {
    long posted = branch().mail().posted();
    storage()
        .whenDurable(() -> {
          branch().mail().durable(posted);
          branch().mail().unsent().forEach(this::send);
          then.run();
        });
  }

  /** Replaces the log with a checkpoint of the current state. */
  final void save() {
    started(log).compact(started(log).last() + 1, branch().record());
  }

  @Override
  protected final boolean serve(String type, Request request) {
    if (!type.equals("txn")) {
      return false;
    }
    List<TxnOp> ops = TxnOp.in(request.body());
    if (ops.stream().allMatch(TxnOp::isRead)) {
      calls().call(branch().first(), TOTAL, reported -> request.answer(shown(ops, reported)));
    } else {
      Map<String, @Nullable Object> order = Orders.of(ops);
      calls().call(placeOf(order), order, reported -> request.answer(shown(ops, reported)));
    }
    return true;
  }

  private String placeOf(Map<String, @Nullable Object> order) {
    return Bodies.type(order).equals("transfer")
        ? branch().home(KeyFields.value(order, "from"))
        : branch().first();
  }

  private static Map<String, @Nullable Object> shown(
      List<TxnOp> ops, Map<String, @Nullable Object> reported) {
    if (Bodies.type(reported).equals("error")) {
      return reported;
    }
    var accounts = Accounts.of(reported);
    return TxnOp.answer(ops, ops.stream().map(op -> accounts.get(op.key())).toList());
  }

  /** Executes a call from another branch or from this one. */
  private void execute(
      Map<String, @Nullable Object> order, Consumer<Map<String, @Nullable Object>> response) {
    switch (Bodies.type(order)) {
      case "total" -> total(response);
      case "part" -> part(response);
      default -> move(order, response);
    }
  }

  private void move(
      Map<String, @Nullable Object> order, Consumer<Map<String, @Nullable Object>> response) {
    String why = refusal(order);
    if (why != null) {
      response.accept(ErrorCode.PRECONDITION_FAILED.body(why));
    } else {
      apply(order);
      whenDurable(() -> moved(() -> response.accept(DONE)));
    }
  }

  private @Nullable String refusal(Map<String, @Nullable Object> order) {
    if (Bodies.type(order).equals("open")) {
      return branch().canOpen(Accounts.of(order)) ? null : "an account is already open";
    }
    Object from = KeyFields.value(order, "from");
    return branch().accounts().covers(from, Bodies.number(order, "amount"))
        ? null
        : "insufficient funds in account " + from;
  }

  @Override
  protected final void fromPeer(String src, Map<String, @Nullable Object> body) {
    switch (Bodies.type(body)) {
      case "letters" -> read(src, body);
      case "have" -> branch().mail().arrived(src, Bodies.number(body, "number"));
      default -> calls().receive(src, body);
    }
  }

  private void read(String src, Map<String, @Nullable Object> letters) {
    for (var letter : branch().mail().unread(src, letters)) {
      apply(Bodies.of("type", "letter", "src", src, "letter", letter));
    }
    long number = branch().mail().received(src);
    whenDurable(() -> host().send(src, Bodies.of("type", "have", "number", number)));
    changed();
  }

  /**
   * Returns whether this node is the bank's first branch, which assembles each distributed
   * checkpoint from the parts that the branches record.
   */
  @Override
  protected final boolean isLeader() {
    return branch().first().equals(host().name());
  }

  @Override
  protected final String vocabulary() {
    return "a bank branch supports txn, role and ping";
  }
}
