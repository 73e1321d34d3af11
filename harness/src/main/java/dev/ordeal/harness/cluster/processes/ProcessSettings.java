package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The configuration of a {@link ProcessBackend}.
 *
 * @param command the program of a node and its arguments
 * @param environment variables in addition to those of this JVM
 * @param files the contents of files in the data folder, by file name
 * @param ports the names of the ports other than the main port
 */
record ProcessSettings(
    NodeSettings nodes,
    Function<? super NodePlace, ? extends List<String>> command,
    Function<? super NodePlace, ? extends Map<String, String>> environment,
    Function<? super NodePlace, ? extends Map<String, String>> files,
    List<String> ports) {

  static ProcessSettings of(
      int nodes, Function<? super NodePlace, ? extends List<String>> command) {
    return new ProcessSettings(
        NodeSettings.of(nodes, Duration.ofSeconds(30)),
        command,
        place -> Map.of(),
        place -> Map.of(),
        List.of());
  }

  ProcessSettings with(NodeSettings nodes) {
    return new ProcessSettings(nodes, command, environment, files, ports);
  }

  ProcessSettings withEnvironment(
      Function<? super NodePlace, ? extends Map<String, String>> environment) {
    return new ProcessSettings(nodes, command, environment, files, ports);
  }

  ProcessSettings withFiles(Function<? super NodePlace, ? extends Map<String, String>> files) {
    return new ProcessSettings(nodes, command, environment, files, ports);
  }

  /** Returns a copy with one more file. */
  ProcessSettings withFile(String name, String text) {
    return withFiles(
        place -> {
          var all = new LinkedHashMap<String, String>(files.apply(place));
          all.put(name, place.fill(text));
          return all;
        });
  }

  /** Returns a copy in which the given nodes run a different program. */
  ProcessSettings withProgram(
      Function<? super NodePlace, ? extends List<String>> program, Set<String> there) {
    return new ProcessSettings(
        nodes,
        place -> there.contains(place.name()) ? program.apply(place) : command.apply(place),
        environment,
        files,
        ports);
  }

  ProcessSettings withPorts(List<String> ports) {
    return new ProcessSettings(nodes, command, environment, files, ports);
  }
}
