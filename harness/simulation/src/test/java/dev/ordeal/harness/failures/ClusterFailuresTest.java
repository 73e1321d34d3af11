package dev.ordeal.harness.failures;

import static dev.ordeal.harness.failures.Ending.HARNESS_FAILURE;
import static dev.ordeal.harness.failures.Ending.SETUP_FAILURE;
import static dev.ordeal.harness.failures.Ending.VALID_AND_REPORTED;
import static dev.ordeal.harness.failures.Ending.VIOLATION_AND_REPORTED;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.trials.NoBackend;
import dev.ordeal.harness.trials.Registers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * Tests the outcome of a trial whose cluster fails to open, breaks during the run, or fails to
 * close.
 */
@Tag("ci")
class ClusterFailuresTest extends Matrix {

  static Stream<Failure> failures() {
    return Stream.of(
        Failure.of(
            "the cluster does not come up",
            SETUP_FAILURE,
            (correct, bench) -> correct.on(new NoBackend(new SetupFailure("no port is free"))),
            "no port is free"),
        Failure.of(
            "the backend throws",
            HARNESS_FAILURE,
            (correct, bench) -> correct.on(new NoBackend(new IllegalStateException("a bug"))),
            "the backend failed: java.lang.IllegalStateException: a bug"),
        Failure.of(
            "the backend throws an Error",
            HARNESS_FAILURE,
            (correct, bench) ->
                correct.on(
                    new FailingBackend(
                        Registers.backend(),
                        () -> {
                          throw new NoClassDefFoundError("Tool");
                        },
                        () -> {})),
            "the backend failed: java.lang.NoClassDefFoundError: Tool"),
        Failure.of(
            "the clock of a simulation stands still",
            HARNESS_FAILURE,
            (correct, bench) -> correct.on(FailingBackend.withoutTime(Registers.backend())),
            "virtual time is stuck at 0.000 s"),
        Failure.of(
            "the links end in mid-run",
            HARNESS_FAILURE,
            (correct, bench) ->
                correct.on(
                    FailingBackend.withoutLinks(Registers.backend(), "the links have ended")),
            "the trial was aborted",
            "the links have ended"),
        Failure.of(
            "the links end in mid-run of a violation",
            VIOLATION_AND_REPORTED,
            (correct, bench) ->
                correct.on(
                    FailingBackend.withoutLinks(Registers.brokenBackend(), "the links have ended")),
            "the trial was aborted after the violation",
            "the links have ended"),
        Failure.of(
            "a machine is down when the trial begins",
            VALID_AND_REPORTED,
            (correct, bench) ->
                correct.on(FailingBackend.withoutMachine(Registers.backend(), "e2")),
            "machine e2 was down, so no node ran on it"),
        Failure.of(
            "the teardown throws",
            VALID_AND_REPORTED,
            (correct, bench) -> correct.on(closing(() -> broken("n2 will not die"))),
            "the cluster could not be closed",
            "n2 will not die"),
        Failure.of(
            "the teardown throws an Error",
            VALID_AND_REPORTED,
            (correct, bench) ->
                correct.on(
                    closing(() -> {
                      throw new NoClassDefFoundError("Goodbye");
                    })),
            "the cluster could not be closed: java.lang.NoClassDefFoundError: Goodbye"),
        Failure.of(
            "the teardown throws after a violation",
            VIOLATION_AND_REPORTED,
            (correct, bench) ->
                correct.on(
                    new FailingBackend(
                        Registers.brokenBackend(), () -> {}, () -> broken("n2 will not die"))),
            "n2 will not die"),
        Failure.of(
            "the teardown hangs",
            VALID_AND_REPORTED,
            (correct, bench) -> correct.on(closing(bench.hang())),
            "the cluster could not be closed: Cluster.close did not finish within 1.0 s"),
        Failure.of(
            "the teardown throws after the trial broke",
            HARNESS_FAILURE,
            (correct, bench) ->
                correct
                    .on(closing(() -> broken("n2 will not die")))
                    .workload(
                        Registers.judgedBy(history -> {
                          throw new IllegalStateException("no such model");
                        })),
            "the checker failed on the history",
            "no such model",
            "problem: the cluster could not be closed",
            "n2 will not die"));
  }

  private static FailingBackend closing(Runnable close) {
    return new FailingBackend(Registers.backend(), () -> {}, close);
  }

  private static void broken(String why) {
    throw new IllegalStateException(why);
  }
}
