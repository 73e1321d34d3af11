package dev.ordeal.harness.cluster.containers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks a test that needs the two-engine swarm that {@code .ci/swarm.sh up} starts. The test runs
 * only if the swarm's Docker context is given: {@code -Dordeal.swarm=ordeal-swarm}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@EnabledIfSystemProperty(
    named = RequiresSwarm.CONTEXT,
    matches = ".+",
    disabledReason = "no swarm: start one by .ci/swarm.sh up, and say -Dordeal.swarm=ordeal-swarm")
@Tag("ci")
@interface RequiresSwarm {
  /** The system property that names the Docker context. */
  String CONTEXT = "ordeal.swarm";
}
