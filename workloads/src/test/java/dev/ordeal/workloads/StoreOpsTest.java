package dev.ordeal.workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreOpsTest {
  /** At 10 s, the hot keys are among 101 to 130, and at 40 s among 401 to 430. */
  private final Generator afterWrite =
      succeeded(new StoreOps(new MovingKeys(10, 5), 0.5, 0), "write", 10);

  @Test
  void during_an_outage_only_the_reads_stay_with_the_keys_that_were_last_written() {
    Generator outage = succeeded(afterWrite, "read", 40);

    assertThat(keys(outage, "read")).isNotEmpty().allMatch(key -> key > 100 && key <= 130);
    assertThat(keys(outage, "write")).anyMatch(key -> key > 400);
  }

  @Test
  void the_reads_follow_once_a_write_has_succeeded() {
    assertThat(keys(succeeded(afterWrite, "write", 40), "read")).anyMatch(key -> key > 400);
  }

  private static Generator succeeded(Generator ops, String f, int seconds) {
    return ops.update(at(seconds), Op.invoke(f, List.of(1L, 1L)).withProcess(0).ok());
  }

  /** Returns the keys of a function in the next operations at 40 s. */
  private static List<Long> keys(Generator ops, String f) {
    var keys = new ArrayList<Long>();
    Generator rest = ops;
    for (int i = 0; i < 200; i++) {
      var next = (Generator.Emit) rest.next(at(40));
      rest = next.rest();
      if (next.op().f().equals(f) && next.op().value() instanceof List<?> pair) {
        keys.add((Long) pair.get(0));
      }
    }
    return keys;
  }

  private static Context at(int seconds) {
    var processes = ProcessSet.of(1, false);
    return new Context(ofSeconds(seconds).toNanos(), processes, processes, 1);
  }
}
