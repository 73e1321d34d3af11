package dev.ordeal.testing;

import static java.nio.file.StandardOpenOption.APPEND;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the results of the test methods of one JVM.
 *
 * <p>Each line has four fields, separated by tabs: the result, the seconds, the method, and the
 * reason. The result is {@code pass}, {@code skip}, {@code inconclusive} or {@code fail}. A
 * parameterized method has the worst result of its invocations. The class has a line of its own
 * only if it fails or is skipped as a whole. Methods must run one at a time.
 */
final class Journal implements TestExecutionListener {
  private static final int REASON_MAX = 300;

  /** The results, from best to worst. */
  private enum Result {
    PASS("pass"),
    SKIP("skip"),
    INCONCLUSIVE("inconclusive"),
    FAIL("fail");

    private final String word;

    Result(String word) {
      this.word = word;
    }
  }

  private final Path file;
  private long began = System.nanoTime();
  private Result worst = Result.PASS;
  private String reason = "";
  private boolean hasFailure;

  /** Creates an empty journal. */
  Journal(Path file) throws IOException {
    this.file = Files.write(file, List.of());
  }

  boolean hasFailure() {
    return hasFailure;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    System.out.println("=== " + test.getDisplayName());
  }

  @Override
  public void executionSkipped(TestIdentifier test, @Nullable String why) {
    record(test, Result.SKIP, Objects.requireNonNullElse(why, ""));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult outcome) {
    Optional<Throwable> thrown = outcome.getThrowable();
    thrown.ifPresent(cause -> cause.printStackTrace(System.out));
    Result result =
        switch (outcome.getStatus()) {
          case SUCCESSFUL -> Result.PASS;
          case ABORTED -> Result.SKIP;
          case FAILED ->
              thrown.filter(Inconclusive::explains).isPresent() ? Result.INCONCLUSIVE : Result.FAIL;
        };
    record(test, result, thrown.map(Throwable::toString).orElse(""));
  }

  private void record(TestIdentifier test, Result result, String why) {
    hasFailure |= result == Result.FAIL;
    if (result.compareTo(worst) > 0) {
      worst = result;
      reason = why.strip().replaceAll("\\s+", " ");
    }
    boolean hasLine =
        switch (test.getUniqueIdObject().getLastSegment().getType()) {
          case "method", "test-template", "test-factory" -> true;
          case "engine", "class", "nested-class" -> worst != Result.PASS;
          default -> false;
        };
    if (hasLine) {
      append(name(test.getUniqueIdObject()));
      began = System.nanoTime();
      worst = Result.PASS;
      reason = "";
    }
  }

  private void append(String name) {
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    String brief = reason.substring(0, Math.min(reason.length(), REASON_MAX));
    try {
      Files.write(file, List.of(String.join("\t", worst.word, "" + seconds, name, brief)), APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot record the result of " + name, unwritable);
    }
  }

  /** Returns the name of a method with its classes, and its parameters without packages. */
  private static String name(UniqueId id) {
    return id.getSegments().stream()
        .skip(Math.min(1, id.getSegments().size() - 1))
        .map(segment -> segment.getValue().replaceAll("\\w+\\.", ""))
        .collect(Collectors.joining("/"));
  }
}
