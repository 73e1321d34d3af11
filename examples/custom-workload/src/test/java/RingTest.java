import dev.ordeal.checkers.*;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.harness.*;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.*;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.reference.ReferenceSystem;
import java.util.*;
import org.junit.jupiter.api.Test;

class RingTest {
  static Model.Step<Object> step(Object last, Model.Call call) {
    if (call.f().equals("write")) return Model.Step.to(call.inputAt(1));
    if (!call.seen() || Objects.equals(last, call.outputAt(1))) return Model.Step.to(last);
    return Model.Step.illegal("stale-read", "the last write was " + last);
  }

  static Verdict range(History h) {
    var bad = h.oks("read").filter(op -> ((List<?>) op.value()).get(1) instanceof Long v && v < 0);
    return Verdict.of(bad.map(op -> Anomaly.of("negative", "no write is below 0", op)).toList());
  }

  @Test
  void reads_return_the_last_write() {
    var ring = ReferenceSystem.named(System.getProperty("ring", "ring-atomic"));
    var writes = Generators.forEach(i -> Op.invoke("write", i % 5, i)).rate(50);
    var reads = Generators.forEach(i -> Op.invoke("read", i % 5, null)).rate(50);
    var load = Generators.any(writes, reads);
    var model = Model.of("last-write", null, call -> call.inputAt(0), RingTest::step);
    var checker = Checker.compose("order", Linearizable.of(model), "range", RingTest::range);
    var workload = new Workload("ring", ring.client(), load, reads.limit(100), "ring", checker);
    var trial = Trial.named("ring").on(ring.simulated()).workload(workload);
    trial.faults(Plan.parse("partition random-halves, 2 s of every 5 s")).run().assertValid();
  }
}
