package dev.ordeal.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Writes the {@link Records} of a build: how many tests passed and failed, and each test that is
 * disabled or whose assumption fails. Each JVM appends to its own files in the directory that
 * {@code tests.records} names. With {@code tests.quiet}, those files also take the {@linkplain
 * TestOutput output of the tests}.
 *
 * <p>The samples that a test runs with a launcher of its own are not recorded.
 */
public final class TestRecorder implements TestExecutionListener {
  /** The configuration parameter for the directory. If it is empty, nothing is recorded. */
  static final String DIRECTORY = "tests.records";

  private static final String NO_REASON = "no reason given";

  /** The directories for which a plan is running in this JVM. */
  private static final Set<String> IN_USE = ConcurrentHashMap.newKeySet();

  /** The running plan, if it is recorded. */
  private @Nullable TestPlan plan;

  private @Nullable TestOutput output;
  private String directory = "";
  private long start;
  private long passed;
  private long failed;

  /** Creates the listener; JUnit calls this constructor. */
  public TestRecorder() {}

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan started) {
    var settings = started.getConfigurationParameters();
    directory = settings.get(DIRECTORY).orElse("");
    if (!directory.isEmpty() && IN_USE.add(directory)) {
      plan = started;
      start = System.currentTimeMillis();
      passed = 0;
      failed = 0;
      if (settings.getBoolean("tests.quiet").orElse(false)) {
        output = TestOutput.ofThisJvm(file(".log"));
      }
    }
  }

  @Override
  public synchronized void testPlanExecutionFinished(TestPlan finished) {
    if (plan != null) {
      plan = null;
      output = null;
      IN_USE.remove(directory);
      append(Tally.FILES, new Tally(passed, failed, start, System.currentTimeMillis()).line());
    }
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    if (output != null) {
      output.begin(test.getUniqueId(), name(test));
    }
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, @Nullable String reason) {
    recordSkip(test, Objects.requireNonNullElse(reason, NO_REASON));
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
      case FAILED -> failed++;
      case ABORTED ->
          recordSkip(test, result.getThrowable().map(Throwable::getMessage).orElse(NO_REASON));
    }
    if (output != null) {
      output.end(
          test.getUniqueId(), name(test), result.getStatus() == TestExecutionResult.Status.FAILED);
    }
  }

  private void recordSkip(TestIdentifier test, String reason) {
    if (plan == null) {
      return;
    }
    long methods =
        plan.getDescendants(test).stream()
            .filter(each -> each.getSource().orElse(null) instanceof MethodSource)
            .count();
    append(Skip.FILES, new Skip(className(test), Math.max(1, methods), reason).line());
  }

  private void append(String extension, String line) {
    try {
      Files.write(file(extension), List.of(line), CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(
          "cannot record this in " + directory + ": " + line, unwritable);
    }
  }

  private Path file(String extension) {
    try {
      return Files.createDirectories(Path.of(directory))
          .resolve(ProcessHandle.current().pid() + extension);
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot create " + directory, unwritable);
    }
  }

  private static String name(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource method
        ? className(test) + "#" + method.getMethodName()
        : className(test);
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
