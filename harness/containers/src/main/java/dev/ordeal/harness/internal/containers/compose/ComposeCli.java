package dev.ordeal.harness.internal.containers.compose;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs Docker Compose on some files.
 *
 * @param files the Compose file, and its overrides
 * @param environment additional environment variables
 */
public record ComposeCli(List<Path> files, Map<String, String> environment) {
  private static final Duration QUICK = Duration.ofSeconds(60);
  private static final Duration BUILD = Duration.ofMinutes(30);
  private static final int TAIL_LINES = 20;

  /** Returns the resolved model of the files. */
  JsonObject config() {
    return JsonParser.parseString(run(QUICK, "config", "--format", "json")).getAsJsonObject();
  }

  /** Returns a variable as the files see it, which includes those of a {@code .env} file. */
  Optional<String> variable(String name) {
    return Optional.ofNullable(environment.getOrDefault(name, System.getenv(name)))
        .or(() ->
            run(QUICK, "config", "--environment")
                .lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst());
  }

  /** Returns the folder to which the paths in the files are relative. */
  Path folder() {
    return files.get(0).toAbsolutePath().normalize().resolveSibling("");
  }

  /** Builds the image of a service. */
  void build(String service) {
    run(BUILD, "build", service);
  }

  private String run(Duration limit, String... arguments) {
    var command = new ArrayList<>(program());
    for (Path file : files) {
      if (!Files.isRegularFile(file)) {
        throw new SetupFailure("there is no Compose file " + file.toAbsolutePath());
      }
      command.addAll(List.of("--file", file.toAbsolutePath().toString()));
    }
    command.addAll(List.of(arguments));
    var result = execute(command, limit);
    if (!result.isSuccess()) {
      throw new SetupFailure(
          "docker compose %s failed for %s: %s"
              .formatted(arguments[0], this, cause(result.text())));
    }
    return result.output();
  }

  private static String cause(String printed) {
    var lines = printed.lines().filter(line -> !line.contains(" level=warning ")).toList();
    return String.join("\n  ", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()))
        + (printed.contains("required variable")
            ? ". Set a variable with Compose.environment(name, value)"
            : "");
  }

  private List<String> program() {
    for (var program : List.of(List.of("docker", "compose"), List.of("docker-compose"))) {
      var version = Stream.concat(program.stream(), Stream.of("version", "--short")).toList();
      var result = execute(version, QUICK);
      if (result.isSuccess() && !result.output().startsWith("1.")) {
        return program;
      }
    }
    throw new SetupFailure(
        "reading a Compose file requires Docker Compose 2 or later, but neither 'docker compose'"
            + " nor 'docker-compose' runs it: install it, or define the services with"
            + " Service.container");
  }

  private Command.Result execute(List<String> command, Duration limit) {
    var builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    Secrets.remember(List.of(), environment);
    try {
      return Command.run(limit, builder);
    } catch (Command.TimedOut late) {
      throw new SetupFailure(
          String.join(" ", command) + " did not end within " + limit.toSeconds() + " s", late);
    } catch (IOException notInstalled) {
      return new Command.Result(-1, "", String.valueOf(notInstalled.getMessage()));
    }
  }

  @Override
  public String toString() {
    return files.get(0).toString();
  }
}
