package dev.ordeal.harness.junit;

import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.results.internal.environment.Setting;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The condition behind {@link RequiresContainers}. */
final class ContainersCondition implements ExecutionCondition {
  private static final String SETTING = Setting.CONTAINERS.property();
  private static final AtomicBoolean REPORTED = new AtomicBoolean();

  ContainersCondition() {}

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    var setting =
        context.getConfigurationParameter(SETTING).or(Setting.CONTAINERS::find).orElse("");
    return decide(setting, Engine::problem);
  }

  /** Queries the container engine only if necessary, because the first query takes seconds. */
  static ConditionEvaluationResult decide(String setting, Supplier<Optional<String>> problem) {
    return switch (setting) {
      case "required" -> ConditionEvaluationResult.enabled("containers are required");
      case "off" -> ConditionEvaluationResult.disabled(SETTING + " is off");
      case "", "auto" -> ifEngineResponds(problem.get());
      default ->
          throw new IllegalArgumentException(
              SETTING + " must be required, auto or off, but was '" + setting + "'");
    };
  }

  private static ConditionEvaluationResult ifEngineResponds(Optional<String> problem) {
    return problem
        .map(ContainersCondition::skipped)
        .orElseGet(() -> ConditionEvaluationResult.enabled("a container engine is available"));
  }

  /** Logs the reason once, because build tools count skipped tests but do not print why. */
  private static ConditionEvaluationResult skipped(String problem) {
    if (REPORTED.compareAndSet(false, true)) {
      System.getLogger(RequiresContainers.class.getName())
          .log(System.Logger.Level.WARNING, "Container tests are skipped. " + problem);
    }
    return ConditionEvaluationResult.disabled(problem);
  }
}
