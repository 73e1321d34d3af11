package dev.ordeal.testing;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails a test if a run that it stored does not recheck to its own outcome and codes. */
public final class RecheckedRuns implements AfterEachCallback, AfterAllCallback {
  private static final Queue<AssertionError> DISAGREEMENTS = new ConcurrentLinkedQueue<>();

  /** Turns the audit on, by reflection, because this module is built before the harness. */
  public RecheckedRuns() throws ReflectiveOperationException {
    if (RecheckedRuns.class.getResource("/dev/ordeal/harness/Trial.class") != null) {
      Consumer<AssertionError> listener = DISAGREEMENTS::add;
      Class.forName("dev.ordeal.harness.internal.run.store.RecheckAudit")
          .getMethod("reportTo", Consumer.class)
          .invoke(null, listener);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    requireAgreement();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    requireAgreement();
  }

  /** Throws the disagreements since the last call, if there were any. */
  public static void requireAgreement() {
    AssertionError first = DISAGREEMENTS.poll();
    if (first != null) {
      Stream.generate(DISAGREEMENTS::poll)
          .takeWhile(Objects::nonNull)
          .forEach(first::addSuppressed);
      throw first;
    }
  }
}
