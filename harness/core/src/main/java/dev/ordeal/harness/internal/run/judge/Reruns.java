package dev.ordeal.harness.internal.run.judge;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.harness.RecoveryError;
import dev.ordeal.harness.ViolationError;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a build tool from replacing a failed test with a luckier run. The same seed would not be
 * enough, because real nodes have their own timing.
 */
public final class Reruns {
  /** The final failures of each test class, by test. A class that is loaded again has none. */
  private static final Map<Class<?>, Map<String, String>> FAILURES =
      Collections.synchronizedMap(new WeakHashMap<>());

  private static final ThreadLocal<@Nullable Attempt> CURRENT = new InheritableThreadLocal<>();

  /** One execution of a test, or of the class around it. */
  private static final class Attempt {
    final @Nullable Attempt outer = CURRENT.get();
    final Map<String, String> failures;
    final String test;
    volatile boolean isFinal;
    volatile boolean hasEnded;

    Attempt(Class<?> owner, String test) {
      this.failures = FAILURES.computeIfAbsent(owner, any -> new ConcurrentHashMap<>());
      this.test = test;
    }
  }

  private Reruns() {}

  static void begin(Class<?> owner, String test) {
    CURRENT.set(new Attempt(owner, test));
  }

  static void end(String test, Optional<Throwable> failure) {
    Attempt attempt = CURRENT.get();
    if (attempt != null && attempt.test.equals(test)) {
      failure
          .filter(one ->
              attempt.isFinal || one instanceof ViolationError || one instanceof RecoveryError)
          .ifPresent(one -> attempt.failures.putIfAbsent(test, String.valueOf(one.getMessage())));
      attempt.hasEnded = true;
      CURRENT.set(attempt.outer);
    }
  }

  /** Notes a verdict of the current test. */
  public static void note(Verdict verdict) {
    Attempt attempt = CURRENT.get();
    if (attempt != null && !VerdictPolicy.isRepeatable(verdict)) {
      attempt.isFinal = true;
    }
  }

  /**
   * Notes that the current test is a factory, which succeeds although a test that it creates will
   * fail.
   */
  public static void noteFailure(String message) {
    Attempt attempt = CURRENT.get();
    if (attempt != null && attempt.isFinal) {
      attempt.failures.putIfAbsent(attempt.test, message);
    }
  }

  /** Throws an {@code AssertionError} if the current test has failed in a way that is final. */
  public static void requireAllowed() {
    Attempt attempt = CURRENT.get();
    String earlier =
        attempt == null || attempt.hasEnded ? null : attempt.failures.get(attempt.test);
    if (earlier != null) {
      throw new AssertionError(
          "not run again, because another run cannot refute the first failure of this test:\n"
              + earlier);
    }
  }
}
