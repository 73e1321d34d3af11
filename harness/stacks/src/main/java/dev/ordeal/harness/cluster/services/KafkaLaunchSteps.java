package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Formats the storage of a Kafka broker.
 *
 * @param format the command that does so, without the name of the file of settings
 */
record KafkaLaunchSteps(List<String> format) implements LaunchSteps {
  static final String SETTINGS_FILE = "server.properties";
  private static final String FOLDER = "log";

  /** The settings that are fixed when the storage is formatted. */
  private static final List<String> FIXED = List.of("log.dirs", "metadata.log.dir", "node.id");

  @Override
  public List<String> prepare(
      Path data, List<String> command, Map<String, String> environment, Initializer initializer) {
    var overrides = new TreeMap<String, String>();
    for (int i = 1; i < command.size(); i++) {
      String word = command.get(i);
      if (command.get(i - 1).equals("--override") || word.startsWith("--override=")) {
        String[] pair = word.replaceFirst("^--override=", "").split("=", 2);
        overrides.put(pair[0], pair.length < 2 ? "" : pair[1]);
      }
    }
    var creation = new ArrayList<>(format);
    creation.add(
        FIXED.stream().anyMatch(overrides::containsKey) ? merged(data, overrides) : SETTINGS_FILE);
    initializer.create(folder(data, overrides), creation);
    return command;
  }

  /** The formatter accepts no overrides. The file's name keeps their data apart from other data. */
  private static String merged(Path data, Map<String, String> overrides) {
    String name =
        "format-%08x.properties"
            .formatted(
                FIXED.stream().map(key -> overrides.getOrDefault(key, "")).toList().hashCode());
    try (var in = Files.newInputStream(data.resolve(SETTINGS_FILE));
        var out = Files.newOutputStream(data.resolve(name))) {
      var settings = new Properties();
      settings.load(in);
      settings.putAll(overrides);
      settings.store(out, null);
      return name;
    } catch (IOException failure) {
      throw new SetupFailure("cannot write to " + data + ": " + failure, failure);
    }
  }

  /** Returns the one subfolder of the data that has all logs. */
  private static String folder(Path data, Map<String, String> overrides) {
    String logs = overrides.getOrDefault("log.dirs", FOLDER);
    String metadata = overrides.getOrDefault("metadata.log.dir", logs);
    Path root = data.toAbsolutePath().normalize();
    var folders =
        Stream.of((logs + "," + metadata).split(","))
            .map(one -> root.resolve(one.strip()).normalize())
            .map(one -> one.startsWith(root) ? root.relativize(one).getName(0).toString() : "")
            .distinct()
            .toList();
    if (folders.size() != 1 || folders.get(0).isEmpty()) {
      throw new SetupFailure(
          ("log.dirs and metadata.log.dir must be within one subfolder of the node's data, as in"
                  + " log/a,log/b and log/metadata, but were %s and %s")
              .formatted(logs, metadata));
    }
    return folders.get(0);
  }
}
