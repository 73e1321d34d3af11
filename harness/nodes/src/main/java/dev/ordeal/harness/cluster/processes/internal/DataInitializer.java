package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.nodes.TempFolder;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs a program such as {@code initdb} before a node starts. It writes to the node's log.
 *
 * @param mayCopy whether a copy of what the program has created earlier in this JVM may replace it
 * @param mayLosePower whether the data is on a disk that can lose what was not synced
 */
record DataInitializer(
    NodePlace place,
    Map<String, String> environment,
    Path log,
    boolean mayCopy,
    boolean mayLosePower)
    implements LaunchSteps.Initializer {
  private static final int TIMEOUT_MINUTES = 5;

  @Override
  public void create(String folder, List<String> command) {
    Path data = Path.of(place.data());
    Path marker = data.resolve(folder + ".incomplete");
    if (Files.exists(data.resolve(folder)) && !Files.exists(marker)) {
      return;
    }
    try {
      Files.writeString(marker, "");
      Folders.delete(data.resolve(folder));
      if (mayCopy) {
        DataTemplate.of(inputs(folder, command)).create(data.resolve(folder), () -> run(command));
      } else {
        run(command);
      }
      if (mayLosePower) {
        Folders.forceAll(data.resolve(folder));
      }
      Files.delete(marker);
      // A marker that came back after a power loss would cost the node its data.
      Folders.force(data);
    } catch (IOException failure) {
      throw new SetupFailure(place.name() + " cannot create its data: " + failure, failure);
    }
  }

  /** The nodes of one cluster share no template, because data may contain a random identity. */
  private List<Object> inputs(String folder, List<String> command) {
    return List.of(
        folder,
        command,
        place.name(),
        List.copyOf(place.all().keySet()),
        TempFolder.removedFrom(environment));
  }

  private void run(List<String> command) {
    var process = new NodeProcess(log);
    process.spawn("initialization", place, command, environment);
    try {
      process.ended(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      if (!process.exitCode().equals(Optional.of(0L))) {
        String end = process.end().orElse("did not end within " + TIMEOUT_MINUTES + " minutes");
        throw new SetupFailure(
            "the initialization of " + place.name() + " " + end + "; " + process.explanation());
      }
    } finally {
      process.kill();
    }
  }
}
