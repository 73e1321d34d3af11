package dev.ordeal.harness.failures;

import static dev.ordeal.harness.failures.Ending.HARNESS_FAILURE;
import static dev.ordeal.harness.failures.Ending.SETUP_FAILURE;
import static dev.ordeal.harness.failures.Ending.VALID_AND_REPORTED;
import static dev.ordeal.harness.failures.Ending.VIOLATION_AND_REPORTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.internal.disks.FuseSupport;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the outcome of a trial whose run store is unwritable, full, or deleted during the run. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes open files, and creates symbolic links")
class StoreFailuresTest extends Matrix {

  /** Enough space for the run's description, the verdict, and four disk pages of history. */
  private static final int ROOM_KILOBYTES = 84;

  static Stream<Failure> failures() {
    var mayMount = FuseSupport.problem().isEmpty();
    var mustMount = "required".equals(System.getProperty("ordeal.containers"));
    return Stream.concat(always(), mayMount || mustMount ? ofFullDisks() : Stream.empty());
  }

  private static Stream<Failure> ofFullDisks() {
    return Stream.of(
        Failure.of(
            "the disk of the store is full in mid-run",
            HARNESS_FAILURE,
            (correct, bench) -> {
              mountSmall(bench);
              return correct;
            },
            "the trial was aborted",
            "history.jsonl cannot be written after op",
            "is the disk full? The earlier ops are intact"),
        Failure.of(
            "the disk of the store is full after a violation",
            VIOLATION_AND_REPORTED,
            (correct, bench) -> {
              mountSmall(bench);
              return correct.on(Registers.brokenBackend());
            },
            "the trial was aborted after the violation",
            "is the disk full? The earlier ops are intact"));
  }

  private static void mountSmall(Bench bench) throws Exception {
    Files.createDirectories(bench.store());
    var place = bench.store().toString();
    bench.atEnd(() -> command("umount", place));
    command("mount", "-t", "tmpfs", "-o", "size=" + ROOM_KILOBYTES + "k", "tmpfs", place);
  }

  private static void command(String... words) {
    try {
      var command = new ProcessBuilder(words).redirectErrorStream(true).start();
      var output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(command.waitFor()).as("%s: %s", List.of(words), output).isZero();
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(String.join(" ", words), failure);
    }
  }

  private static Stream<Failure> always() {
    return Stream.of(
        Failure.of(
            "the store's path is a file",
            SETUP_FAILURE,
            (correct, bench) -> {
              var file = Files.createFile(bench.store().resolveSibling("file"));
              return correct.store(RunStore.at(file));
            },
            "cannot create a run directory in",
            "make it writable",
            "-Dordeal.results=DIR"),
        Failure.of(
            "the store cannot be created",
            SETUP_FAILURE,
            (correct, bench) -> {
              var file = Files.createFile(bench.store().resolveSibling("file"));
              return correct.store(RunStore.at(file.resolve("runs")));
            },
            "cannot create a run directory in",
            "-Dordeal.results=DIR"),
        Failure.of(
            "the journal cannot be made",
            HARNESS_FAILURE,
            (correct, bench) -> correct.on(opening(bench, StoreFailuresTest::block)),
            "the trial was aborted",
            "history.jsonl"),
        Failure.of(
            "the results folder is deleted in mid-run",
            VALID_AND_REPORTED,
            (correct, bench) -> correct.workload(Registers.judgedBy(deleting(bench))),
            "was deleted during the run"),
        Failure.of(
            "the results folder is deleted in mid-run of a violation",
            VIOLATION_AND_REPORTED,
            (correct, bench) ->
                correct.on(Registers.brokenBackend()).workload(Registers.judgedBy(deleting(bench))),
            "was deleted during the run"),
        Failure.of(
            "the results folder is deleted, and the checker throws",
            HARNESS_FAILURE,
            (correct, bench) ->
                correct.workload(
                    Registers.judgedBy(history -> {
                      delete(bench.store());
                      throw new IllegalStateException("no such model");
                    })),
            "no such model",
            "was deleted during the run"));
  }

  private static Checker deleting(Bench bench) {
    var isRecheck = new AtomicBoolean();
    return history -> {
      if (!isRecheck.getAndSet(true)) {
        delete(bench.store());
      }
      return Checkers.named("linearizable-register").orElseThrow().check(history);
    };
  }

  private interface StoreAction {
    void to(Path run) throws IOException;
  }

  private static Backend opening(Bench bench, StoreAction action) {
    return new FailingBackend(
        Registers.backend(),
        () -> {
          try {
            action.to(RunStore.at(bench.store()).runs().get(0));
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        },
        () -> {});
  }

  /** Puts a dangling symbolic link where the history file will be created. */
  private static void block(Path run) throws IOException {
    Files.createSymbolicLink(run.resolve("history.jsonl"), run.resolve("missing/file"));
  }

  private static void delete(Path folder) {
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
