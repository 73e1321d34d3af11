package dev.ordeal.mistakes;

import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.FinalPolls;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A simulated key-value store with a custom workload, in which a test replaces one part with a
 * mistaken one.
 *
 * @param isForgetful whether the store loses all data when it is killed
 * @param result returns the result of a read from its key and the value that the store returned, or
 *     the text of a failure
 */
record Store(
    boolean isForgetful,
    Generator load,
    BiFunction<Object, @Nullable Object, Object> result,
    Checker checker) {
  static final Generator WRITES = Generators.forEach(i -> Op.invoke("write", i % 3, i)).rate(20);
  static final Generator READS = Generators.forEach(i -> Op.invoke("read", i % 3, null)).rate(20);
  static final Checker LAST_WRITE = model(Store::step);

  static final Store CORRECT =
      new Store(false, Generators.any(WRITES, READS), Arrays::asList, LAST_WRITE);
  static final Store FORGETFUL = new Store(true, CORRECT.load, CORRECT.result, LAST_WRITE);

  static Checker model(BiFunction<Object, Model.Call, Step<Object>> step) {
    return Linearizable.of(Model.of("last-write", "none", call -> call.inputAt(0), step));
  }

  static Step<Object> step(Object last, Model.Call call) {
    return switch (call.f()) {
      case "write" -> Step.to(Objects.requireNonNull(call.inputAt(1)));
      case "read" ->
          !call.seen() || last.equals(Objects.requireNonNullElse(call.outputAt(1), "none"))
              ? Step.to(last)
              : Step.illegal("stale-read", "the last write was " + last);
      default -> Step.unknown(call);
    };
  }

  /** Returns an element of an op's value {@code [key value]}. */
  static @Nullable Object item(Op op, int index) {
    return ((List<?>) Objects.requireNonNull(op.value())).get(index);
  }

  Store under(Generator other) {
    return new Store(isForgetful, other, result, checker);
  }

  Store returning(BiFunction<Object, @Nullable Object, Object> other) {
    return new Store(isForgetful, load, other, checker);
  }

  Store checkedBy(Checker other) {
    return new Store(isForgetful, load, result, other);
  }

  /** Returns a trial with five kills. */
  Trial trial(Trial base) {
    Generator end =
        FinalPolls.of(
            Op.invoke("read", 0, null), Op.invoke("read", 1, null), Op.invoke("read", 2, null));
    Generator write = Generators.once(Op.invoke("write", 0, -1)).untilOk();
    return base.on(SimulatedBackend.of(1, _ -> new Server(isForgetful)))
        .workload(new Workload("store", connector(), load, end.then(write), "store", checker))
        .faults(Plan.parse("kill one, 1 s of every 4 s"))
        .time(ofSeconds(20));
  }

  private Client.Connector connector() {
    return node -> {
      var rpc = node.rpc();
      return (AsyncClient)
          op ->
              rpc.call(
                      Map.of("type", op.f(), "input", Objects.requireNonNullElse(op.value(), 0)),
                      ofSeconds(1))
                  .thenApply(response ->
                      op.f().equals("read") ? completed(op, response.get("value")) : op.ok());
    };
  }

  private Op completed(Op read, @Nullable Object value) {
    Object returned = result.apply(Objects.requireNonNull(item(read, 0)), value);
    return returned instanceof String error ? read.fail(error) : read.ok(returned);
  }

  @SuppressWarnings("NullAway.Init")
  private static final class Server implements SimulatedNode {
    private final boolean isForgetful;
    private final Map<String, @Nullable Object> data = new HashMap<>();
    private SimulatedHost host;

    Server(boolean isForgetful) {
      this.isForgetful = isForgetful;
    }

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      host.log("started");
      if (!isForgetful) {
        host.disk().read("data").ifPresent(data::putAll);
      }
    }

    /** Responds only after a sync, so that no read returns a value that a kill can lose. */
    @Override
    public void receive(String client, Map<String, @Nullable Object> request) {
      var response = new HashMap<String, @Nullable Object>(Map.of("type", "ok"));
      response.put("in_reply_to", request.get("msg_id"));
      if (request.get("input") instanceof List<?> pair) {
        if ("write".equals(request.get("type"))) {
          data.put(String.valueOf(pair.getFirst()), pair.getLast());
        }
        response.put("value", data.get(String.valueOf(pair.getFirst())));
      }
      host.disk().write("data", new HashMap<>(data));
      host.disk().sync(() -> host.send(client, response));
    }
  }
}
