package dev.ordeal.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records every test that is disabled or whose assumption fails, for {@link SkipSummary}. Each JVM
 * appends to its own file in the directory that {@code tests.skipped} names.
 */
public final class SkipRecorder implements TestExecutionListener {
  /** The configuration parameter for the directory. If it is empty, nothing is recorded. */
  static final String DIRECTORY = "tests.skipped";

  private static final String NO_REASON = "no reason given";

  private @Nullable TestPlan plan;

  /** Creates the listener; JUnit calls this constructor. */
  public SkipRecorder() {}

  @Override
  public void testPlanExecutionStarted(TestPlan started) {
    plan = started;
  }

  @Override
  public void executionSkipped(TestIdentifier test, @Nullable String reason) {
    record(test, Objects.requireNonNullElse(reason, NO_REASON));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      record(test, result.getThrowable().map(Throwable::getMessage).orElse(NO_REASON));
    }
  }

  private synchronized void record(TestIdentifier test, String reason) {
    TestPlan running = Objects.requireNonNull(plan);
    String directory = running.getConfigurationParameters().get(DIRECTORY).orElse("");
    if (directory.isEmpty()) {
      return;
    }
    long methods =
        running.getDescendants(test).stream()
            .filter(each -> each.getSource().orElse(null) instanceof MethodSource)
            .count();
    var skip = new Skip(className(test), Math.max(1, methods), reason);
    try {
      Path folder = Files.createDirectories(Path.of(directory));
      Path file = folder.resolve(ProcessHandle.current().pid() + ".tsv");
      Files.write(file, List.of(skip.line()), CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot record a skipped test: " + skip, unwritable);
    }
  }

  private static String className(TestIdentifier test) {
    Object source = test.getSource().orElse(null);
    if (source instanceof MethodSource method) {
      return method.getJavaClass().getSimpleName();
    }
    return source instanceof ClassSource type
        ? type.getJavaClass().getSimpleName()
        : test.getDisplayName();
  }
}
