package dev.ordeal.harness.internal.run.store;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Tracing;
import dev.ordeal.history.History;
import dev.ordeal.results.report.internal.SequenceDiagram;
import dev.ordeal.results.run.internal.Diagram;
import dev.ordeal.results.run.internal.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the sequence diagram of a failed run, if its cluster traces messages. */
public final class FailureDiagram {
  private final Optional<Tracing> tracing;
  private final List<String> nodes;

  /** Must be called while the cluster is open. */
  public FailureDiagram(Cluster cluster) {
    this.tracing = cluster.capability(Tracing.class);
    this.nodes = tracing.isEmpty() ? List.of() : cluster.nodes().stream().map(Node::name).toList();
  }

  /** Writes the diagram of the first anomaly, if any. Returns the problem if that fails. */
  public Optional<String> store(
      Path directory, History history, Map<String, String> faultKinds, Verdict verdict) {
    if (tracing.isEmpty() || verdict.anomalies().isEmpty() || !Files.isDirectory(directory)) {
      return Optional.empty();
    }
    try {
      var diagram =
          SequenceDiagram.of(
              tracing.get().trace(), history, nodes, faultKinds, verdict.anomalies().get(0));
      Files.writeString(directory.resolve(Diagram.FILE), Json.print(diagram.plain()));
      return Optional.empty();
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      return Optional.of("the sequence diagram could not be stored: " + failure);
    }
  }
}
