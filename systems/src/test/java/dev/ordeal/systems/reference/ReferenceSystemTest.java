package dev.ordeal.systems.reference;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.Stores;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the clients and the arguments of the reference systems, in simulation. */
@Tag("ci")
class ReferenceSystemTest {
  static List<Arguments> workloads() {
    return List.of(
        workload("lock-fenced", client -> Locks.fenced(client, ofMillis(500))),
        workload("ring-atomic", client -> Stores.of(client).onRing().cas(0.2).linearizable()),
        workload("2pc-durable", Bank::transfers),
        workload("2pc-durable", Registers::atomic),
        workload("2pc-durable", Appends::lists));
  }

  private static Arguments workload(String system, Function<Client.Connector, Workload> workload) {
    return arguments(system, workload);
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void the_client_runs_the_built_in_workloads(
      String name, Function<Client.Connector, Workload> workload) {
    var system = ReferenceSystem.named(name).nodes(3);
    trial(system).workload(workload.apply(system.client())).run().assertValid();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lock-lease  | acquire; write {token 1 value 7}; release; read | {token 1 value 7}
          ring-sloppy | read [1 nil]                                    | [1 nil]
          ring-atomic | write ["k" 1]; cas ["k" [1 2]]; read ["k" nil]  | ["k" 2]
          2pc-durable | write [1 5]; txn [["add" 1 2]]; read [1 nil]    | [1 7]
          2pc-durable | txn [["append" 1 5]]; txn [["r" 1 nil]]         | [["r" 1 [5]]]
          """)
  void operations_have_the_documented_results(String system, String calls, String result) {
    assertThat(run(system, calls).history().clientOps().filter(op -> op.type().completes()))
        .allMatch(op -> op.type() == Op.Type.OK)
        .last()
        .extracting(Op::value)
        .isEqualTo(parse("read " + result).value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lock-fenced | lock                | no operation lock; use one of acquire, release
          lock-fenced | acquire "a"         | must be null, but was a
          lock-fenced | write {token 1 v 2} | must be a map {token: integer, value: any}
          lock-fenced | release 1           | must be null or a map {token: integer}
          ring-atomic | get [1 nil]         | no operation get; use one of read, write, cas
          ring-atomic | read 1              | must be a list [key, null]
          ring-atomic | write [1 nil]       | must be a list [key, value]
          ring-atomic | write [1.5 1]       | integer or string key
          ring-atomic | cas [1 2 3]         | must be a list [key, [from, to]]
          ring-sloppy | cas [1 [2 3]]       | ring-sloppy has no operation cas
          2pc-durable | put [1 2]           | no operation put; use one of txn, read, write
          2pc-durable | txn ["r" 1 nil]     | must be a list of [r, key, null]
          2pc-durable | txn [["add" 1 "x"]] | [add, key, integer]
          2pc-durable | read {key 1}        | must be a list [key, null]
          """)
  void an_unsupported_operation_aborts_the_trial(String system, String call, String message) {
    assertThatThrownBy(() -> run(system, call)).hasMessageContaining(message);
  }

  @Test
  void the_node_count_applies_to_every_backend() {
    var ring = ReferenceSystem.named("ring-atomic").nodes(7);
    assertThat(List.of(ring.simulated(), ring.processes(), ring.containers()))
        .allSatisfy(backend -> assertThat(backend.describe()).contains("7 "));
  }

  @Test
  void rejects_an_unknown_name_and_an_empty_cluster() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ReferenceSystem.named("ring"))
        .withMessageContainingAll("lock-fenced", "ring-atomic", "2pc-durable");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ReferenceSystem.named("ring-atomic").nodes(0))
        .withMessage("the node count must be positive, but was 0");
  }

  private static Run run(String name, String calls) {
    var system = ReferenceSystem.named(name);
    var steps = Stream.of(calls.split("; ")).map(call -> Generators.once(parse(call)));
    var load =
        Generators.sleep(ofSeconds(1)).then(Generators.phases(steps.toArray(Generator[]::new)));
    var workload =
        new Workload(
            "calls",
            system.client(),
            load,
            Generators.nothing(),
            "calls",
            history -> Verdict.valid());
    return trial(system).workload(workload).concurrency(1).run();
  }

  private static Op parse(String call) {
    Op op = History.parse("p0 invoke " + call).get(0);
    return Op.invoke(op.f(), op.value());
  }

  private static Trial trial(ReferenceSystem system) {
    return Trial.named("ReferenceSystemTest")
        .faults(Plan.calm())
        .on(system.simulated())
        .time(ofSeconds(3));
  }
}
