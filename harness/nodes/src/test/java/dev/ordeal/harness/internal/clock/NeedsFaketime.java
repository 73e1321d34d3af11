package dev.ordeal.harness.internal.clock;

import dev.ordeal.harness.cluster.SetupFailure;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips a test, with the reason, unless libfaketime is installed. It stands in for {@code
 * RequiresFaketime} in the modules that do not depend on the JUnit extension.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(NeedsFaketime.Condition.class)
public @interface NeedsFaketime {
  /** The condition behind the annotation. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      try {
        return ConditionEvaluationResult.enabled("libfaketime is at " + Faketime.library());
      } catch (SetupFailure missing) {
        return ConditionEvaluationResult.disabled(String.valueOf(missing.getMessage()));
      }
    }
  }
}
