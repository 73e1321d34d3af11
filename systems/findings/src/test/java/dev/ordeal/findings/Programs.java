package dev.ordeal.findings;

import dev.ordeal.harness.internal.platform.Platform;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds installed programs, and implements the condition behind {@link Requires}. */
final class Programs implements ExecutionCondition {

  /** Finds a program on the PATH or in a folder for system programs, such as /usr/sbin. */
  static Optional<Path> find(String name) {
    return Platform.current().program(name);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), Requires.class)
        .filter(needed -> find(needed.program()).isEmpty())
        .map(Programs::skipped)
        .orElseGet(() -> ConditionEvaluationResult.enabled("all that it needs is here"));
  }

  private static ConditionEvaluationResult skipped(Requires needed) {
    String missing =
        needed.debian().isEmpty()
            ? "needs %s: install %s from conda-forge".formatted(needed.program(), needed.conda())
            : "%s is not on the PATH: install it (Debian: apt-get install %s)"
                .formatted(needed.program(), needed.debian());
    return ConditionEvaluationResult.disabled(missing);
  }
}
