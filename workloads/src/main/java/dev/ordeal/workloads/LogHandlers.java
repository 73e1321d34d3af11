package dev.ordeal.workloads;

import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Handlers;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Translates the operations of {@link OffsetLogs} into calls of a {@link LogClient}. */
record LogHandlers(LogClient log) {

  Handlers handlers() {
    return Client.on("send", this::send)
        .on("txn", this::transact)
        .on("poll", this::poll)
        .does("seek", op -> log.seek(LogSteps.offsets(op.value())))
        .does("subscribe", op -> log.subscribe(keys(op)))
        .on(
            "commit",
            op -> log.commit(LogSteps.offsets(op.value())) ? op.ok() : op.fail("rejected"))
        .on("committed", op -> op.ok(new TreeMap<>(log.committed(keys(op)))))
        .closing(log);
  }

  private static List<String> keys(Op op) {
    return List.copyOf(LogSteps.offsets(op.value()).keySet());
  }

  private static List<LogClient.Message> messages(Op op) {
    return LogSteps.of(op.value()).sends().stream()
        .map(send -> new LogClient.Message(send.key(), (Long) send.value()))
        .toList();
  }

  private Op send(Op op) throws Exception {
    var messages = messages(op);
    var offsets = new ArrayList<Long>();
    for (LogClient.Message message : messages) {
      offsets.add(log.send(message.key(), message.value()));
    }
    return sent(op, messages, offsets);
  }

  private Op transact(Op op) throws Exception {
    var messages = messages(op);
    boolean aborts = LogSteps.aborts(op.value());
    List<Long> offsets = log.transact(messages, !aborts);
    return aborts ? op.fail("aborted as requested") : sent(op, messages, offsets);
  }

  private static Op sent(Op op, List<LogClient.Message> messages, List<Long> offsets) {
    if (offsets.size() != messages.size() || offsets.stream().anyMatch(offset -> offset < 0)) {
      throw new ClientContractException(
          "each record of %s must get an offset of at least 0, but the client returned %s"
              .formatted(messages, offsets));
    }
    return op.ok(
        IntStream.range(0, messages.size())
            .mapToObj(i ->
                List.of(
                    "send",
                    messages.get(i).key(),
                    List.of(offsets.get(i), messages.get(i).value())))
            .toList());
  }

  private Op poll(Op op) throws Exception {
    Map<String, List<List<Long>>> byKey = new TreeMap<>();
    for (LogClient.Entry entry : log.poll()) {
      byKey
          .computeIfAbsent(entry.key(), any -> new ArrayList<>())
          .add(List.of(entry.offset(), entry.value()));
    }
    return op.ok(List.of(List.of("poll", byKey)));
  }
}
