package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.any;
import static dev.ordeal.harness.generator.Generators.invoke;

import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Goal;
import dev.ordeal.workloads.internal.Polling;
import dev.ordeal.workloads.internal.WriteProbe;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/**
 * Operation generators for workloads on grow-only collections, such as sets and logs. Each add
 * inserts a new, unique element, and each read returns the whole collection.
 */
final class Growing {
  private static final Duration PACE = Duration.ofMillis(5);

  /** A read returns every element, so reads are rare. */
  private static final Duration READS = Duration.ofMillis(200);

  private Growing() {}

  static Generator by(String add) {
    return any(
        Numbered.ops((random, number, context) -> Op.invoke(add, number)).stagger(PACE),
        invoke("read").repeat().stagger(READS));
  }

  static Generator finalPhase(String add, String read) {
    return WriteProbe.following(finalReads(read), number -> Op.invoke(add, number));
  }

  /** Polls until all nodes return the same elements, including every acknowledged one. */
  private static Goal.Factory finalReads(String read) {
    return Polling.repeatable(written ->
        List.of(
            FinalRead.until(Op.invoke(read), written::hasAllElements)
                .agreeingOn(all -> new HashSet<>(all instanceof List<?> list ? list : List.of()))));
  }
}
