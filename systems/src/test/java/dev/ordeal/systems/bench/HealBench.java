package dev.ordeal.systems.bench;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Main;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures how late network faults are healed while a node restarts. The delay runs from the
 * planned time until the links are restored and verified. The cluster has three Raft processes; one
 * of them is killed repeatedly and takes over 3 s to start.
 */
public final class HealBench {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final String SLOW_RESTART =
      "if [ -e \"$0/started\" ]; then sleep 3; fi; mkdir -p \"$0\";"
          + " : > \"$0/started\"; exec \"$@\"";

  private HealBench() {}

  /** Runs the benchmark for the given number of seconds, 60 by default. */
  public static void main(String[] arguments) throws IOException {
    var time = ofSeconds(arguments.length == 0 ? 60 : Long.parseLong(arguments[0]));
    var plan =
        Plan.together(
            Fault.kill(Targets.named("n3")).every(ofSeconds(5)).lasting(ofMillis(100)),
            inTurns(Fault.partition(Shape.RANDOM_HALVES), ofMillis(500)),
            inTurns(Fault.slow(Shape.EVERYBODY, ofMillis(50)), ofMillis(1_700)));
    var store = Files.createTempDirectory("ordeal-heals");
    var history =
        Trial.named("heals")
            .on(backend())
            .workload(Stores.of(RingClient.connector()).pace(100, 40).linearizable())
            .faults(plan)
            .time(time)
            .store(RunStore.at(store).withoutReports())
            .quiet()
            .run()
            .history();
    System.out.println("fault,heals_during_restarts,median_ms,max_ms,over_100_ms");
    print("partition", lateness(history, "heal-partition"));
    print("slow", lateness(history, "heal-slow"));
    System.err.println("the run is in " + store);
  }

  private static Plan inTurns(Fault fault, Duration first) {
    return fault.every(ofMillis(2_400)).lasting(ofSeconds(1)).after(first);
  }

  private static ProcessBackend backend() {
    var java =
        JavaCommand.of(Main.class)
            .arguments(place ->
                List.of(
                    "--system",
                    "raft",
                    "--name",
                    place.name(),
                    "--listen",
                    place.listen().toString(),
                    "--peers",
                    place.peersText(),
                    "--data",
                    place.data(),
                    "--until-stdin-ends"));
    return ProcessBackend.of(
        3,
        place -> {
          var command = new ArrayList<>(List.of("sh", "-c", SLOW_RESTART, place.data()));
          command.addAll(java.apply(place));
          return command;
        });
  }

  /** Returns the lateness in milliseconds of the heals that were due during a restart, sorted. */
  private static List<Double> lateness(History history, String heal) {
    var restarts = invocations(history, "restart");
    return invocations(history, heal).stream()
        .filter(op ->
            restarts.stream()
                .anyMatch(one -> one.time() <= planned(op) && planned(op) < end(history, one)))
        .map(op -> (end(history, op) - planned(op)) / NANOS_PER_MILLI)
        .sorted()
        .toList();
  }

  private static List<Op> invocations(History history, String f) {
    return history.stream()
        .filter(op -> op.isNemesis() && op.type() == Op.Type.INVOKE && op.f().equals(f))
        .toList();
  }

  private static long planned(Op op) {
    return op.value() instanceof Map<?, ?> value && value.get("late-ms") instanceof Long late
        ? op.time() - ofMillis(late).toNanos()
        : op.time();
  }

  private static long end(History history, Op invocation) {
    return history.get(history.partner(invocation.index())).time();
  }

  private static void print(String fault, List<Double> millis) {
    if (millis.isEmpty()) {
      throw new IllegalStateException("no " + fault + " healed during a restart; run it longer");
    }
    System.out.printf(
        Locale.ROOT,
        "%s,%d,%.1f,%.1f,%d%n",
        fault,
        millis.size(),
        millis.get(millis.size() / 2),
        millis.get(millis.size() - 1),
        millis.stream().filter(late -> late > 100).count());
  }
}
