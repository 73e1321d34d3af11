package dev.ordeal.harness.trials;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.forEach;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Builds a trial of a register on three simulated nodes, and provides its parts so that tests can
 * vary them.
 */
public final class Registers {
  private static final String CHECKER = "linearizable-register";

  private Registers() {}

  /** Returns a backend of three correct nodes, which share one register. */
  public static SimulatedBackend backend() {
    return SimulatedBackend.of(3, RegisterNode.correct());
  }

  /** Returns a backend of three buggy nodes, which each keep their own register. */
  public static SimulatedBackend brokenBackend() {
    return SimulatedBackend.of(3, RegisterNode.broken());
  }

  /** Returns a workload of reads and writes, with a final read by every process. */
  public static Workload workload() {
    return workload(RpcClient.connector(Duration.ofMillis(50)), operations(), allClientsRead());
  }

  /** Returns a workload with these clients and generators that is checked for linearizability. */
  public static Workload workload(Client.Connector connector, Generator main, Generator end) {
    return workload(connector, main, end, CHECKER, Checkers.named(CHECKER).orElseThrow());
  }

  /** Returns the default register workload with this checker. */
  public static Workload judgedBy(Checker checker) {
    return judgedBy(CHECKER, checker);
  }

  /** Returns a workload whose checker ignores the history, and returns the verdict of a test. */
  public static Workload scripted(Checker script) {
    return judgedBy(CheckerAudit.NONE, script);
  }

  private static Workload judgedBy(String name, Checker checker) {
    var connector = RpcClient.connector(Duration.ofMillis(50));
    return workload(connector, operations(), allClientsRead(), name, checker);
  }

  private static Workload workload(
      Client.Connector connector, Generator main, Generator end, String name, Checker checker) {
    return new Workload("register", connector, main, end, name, checker);
  }

  /** Returns a generator of endless reads and writes, 5 ms apart on average. */
  public static Generator operations() {
    return mix(invoke("read").repeat(), forEach(i -> Op.invoke("write", Map.of("value", i))))
        .stagger(Duration.ofMillis(5));
  }

  /** Returns a generator of one read by each process. */
  public static Generator allClientsRead() {
    return eachProcess(invoke("read"));
  }

  /** Returns a one-second trial of five clients on the correct register, stored in this folder. */
  public static Trial trial(Path store) {
    return Trial.named("register")
        .faults(NoFaults.PLAN)
        .on(backend())
        .workload(workload())
        .concurrency(5)
        .time(Duration.ofSeconds(1))
        .seed(7)
        .store(RunStore.at(store))
        .quiet();
  }
}
