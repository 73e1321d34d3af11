package dev.ordeal.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/** Trials of a {@link Counting} server, whose bug is a {@code duplicate-id}. */
public final class CountingTrials {
  private CountingTrials() {}

  private static long next(Node node) throws IOException {
    try (var socket = new Socket(node.address().getAddress(), node.address().getPort())) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write('+');
      String number = new String(socket.getInputStream().readAllBytes(), UTF_8);
      if (number.isEmpty()) {
        throw new IOException("no response");
      }
      return Long.parseLong(number);
    }
  }

  private static Verdict areUnique(History history) {
    var seen = new HashMap<Object, Op>();
    for (Op op : history) {
      Op earlier = op.type() == Op.Type.OK ? seen.put(op.value(), op) : null;
      if (earlier != null) {
        return Verdict.of(
            List.of(Anomaly.of("duplicate-id", op.value() + " was returned twice", earlier, op)));
      }
    }
    return Verdict.valid();
  }

  /** Returns a trial that is stored in the given folder. */
  public static Trial of(Path runs, Counting.Mode mode, Plan plan) {
    var client = Outcomes.standard().connector(node -> Client.on("next", op -> op.ok(next(node))));
    var next = Generators.invoke("next");
    var server = JavaCommand.of(Counting.class).arguments("${port}", mode.name());
    return Trial.named("counting")
        .store(RunStore.at(runs))
        .quiet()
        .on(ProcessBackend.of(1, server).probe(Question.none()))
        .workload(
            new Workload(
                "ids",
                client,
                next.repeat().rate(100),
                next.repeat().rate(10).untilOk(),
                "unique",
                CountingTrials::areUnique))
        .concurrency(2)
        .faults(plan)
        .time(ofSeconds(60));
  }
}
