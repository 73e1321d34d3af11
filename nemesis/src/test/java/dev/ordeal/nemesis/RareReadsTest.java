package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.any;
import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.testing.ExperimentSelection;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the recovery check with two replicas that reject writes, and that get reads less often than
 * once per recovery time.
 */
class RareReadsTest {
  private static final long BURST = ofMillis(100).toNanos();

  @TempDir private Path store;

  private Run baseline(Predicate<Op> failsAtReplica) {
    Client primary = op -> op.ok();
    Client replica =
        op -> {
          if (op.f().equals("write")) {
            return op.fail(FailureCause.REJECTED, "read-only");
          }
          return failsAtReplica.test(op) ? op.fail(FailureCause.ERROR, "broken") : op.ok();
        };
    var reads =
        eachProcess(invoke("read").repeat().limit(2))
            .then(invoke("read").repeat().delay(ofSeconds(3)));
    var workload =
        new Workload(
            "replicas",
            node -> node.name().equals("n1") ? primary : replica,
            any(reads, invoke("write").repeat().rate(50)),
            eachProcess(invoke("read")),
            "none",
            history -> Verdict.valid());
    var list =
        Replicas.asking(store, Set.of())
            .on(new Replicas().backend())
            .workload(workload)
            .faults(Plan.everything())
            .allExperiments();
    return ExperimentSelection.only("baseline", list::run);
  }

  @Test
  void the_check_waits_for_a_read_at_each_replica() {
    baseline(read -> false).assertValid();
  }

  @Test
  void it_ends_at_the_first_read_that_fails_after_the_recovery_time() {
    Run run = baseline(read -> read.time() > BURST);

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text().replaceAll("\\s+", " ")).contains("before any fault");
    assertThat(run.history().oks("write").count()).isLessThan(625);
  }
}
