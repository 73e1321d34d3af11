package dev.ordeal.harness.cluster.containers;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.results.internal.environment.Setting;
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
 * Skips a test, with the reason, unless a container engine is usable. It stands in for {@code
 * RequiresContainers} in the modules that do not depend on the JUnit extension.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(NeedsEngine.Condition.class)
public @interface NeedsEngine {
  /** The condition behind the annotation. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      if (Setting.CONTAINERS.find().filter("off"::equals).isPresent()) {
        return disabled(Setting.CONTAINERS.property() + " is off");
      }
      return Engine.problem()
          .map(ConditionEvaluationResult::disabled)
          .orElse(enabled("a container engine is available"));
    }
  }
}
