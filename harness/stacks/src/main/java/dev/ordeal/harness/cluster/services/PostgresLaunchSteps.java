package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.PostgresSegments;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import dev.ordeal.harness.internal.servers.PostgresAdmin;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code initdb} and then PostgreSQL, which rejects root and Windows' administrators. */
record PostgresLaunchSteps(Platform platform) implements LaunchSteps {
  private static final String FOLDER = "pg";
  private static final String OPTIONS = "ORDEAL_POSTGRES_OPTIONS";

  /**
   * Root on Linux runs the programs as PostgreSQL's own user. That user reaches the data through a
   * descriptor, because a parent folder may be private; Java cannot pass one to a child.
   */
  private static final String AS_POSTGRES =
      "chown postgres . %s %s && exec 9<. && cd / &&"
              .formatted(PostgresAccess.RULES_FILE, PostgresAccess.VERIFIER_FILE)
          + " exec setpriv --reuid=postgres --regid=postgres --clear-groups \"$@\"";

  @Override
  public List<String> prepare(
      Path data, List<String> command, Map<String, String> environment, Initializer initializer) {
    prepareMachine(data, environment);
    Path server = Path.of(command.get(0));
    String home = platform.isRoot() ? "/dev/fd/9/" : "";
    String folder = home + FOLDER;
    var creation =
        List.of(
            "-D",
            folder,
            "-U",
            PostgresAdmin.USER,
            "--pwfile=" + home + PostgresAccess.VERIFIER_FILE,
            "--auth=reject",
            "--no-sync",
            "--no-locale",
            "-E",
            "UTF8");
    initializer.create(FOLDER, unprivileged(beside(server, "initdb"), creation));

    var options = new ArrayList<>(List.of("-D", folder, "-c", "unix_socket_directories="));
    options.addAll(List.of("-c", "hba_file=" + home + PostgresAccess.RULES_FILE));
    if (hidesLeaks()) {
      options.addAll(List.of("-c", "dynamic_shared_memory_type=mmap"));
    }
    options.addAll(command.subList(1, command.size()));
    if (platform.isWindows()) {
      environment.put(
          OPTIONS,
          options.stream().map(PostgresLaunchSteps::quoted).collect(Collectors.joining(" ")));
      return inForeground(beside(server, "pg_ctl"), data);
    }
    return unprivileged(server.toString(), options);
  }

  @Override
  public boolean isReady(Node node) {
    try {
      if (admin(node).query(PostgresAccess.IS_SET_UP).contains("f")) {
        admin(node).run(PostgresAccess.SET_UP);
      }
      return true;
    } catch (UncheckedIOException failure) {
      throw new ReadyQuestion.NotYet(
          "it does not accept Ordeal's superuser yet (" + failure.getCause() + ")");
    }
  }

  /** Each connection needs a lookup of its own, or it would count as a bypass of the links. */
  static PostgresAdmin admin(Node node) {
    return new PostgresAdmin(node.direct(node.name()));
  }

  /** Prepares what any start of a server needs, and {@link #ended} undoes. */
  void prepareMachine(Path data, Map<String, String> environment) {
    if (platform.isRoot() && platform.program("setpriv").isEmpty()) {
      throw new SetupFailure(
          "PostgreSQL does not run as root, and setpriv is missing: run the tests as another user");
    }
    // Without a valid locale, macOS starts a thread to look one up, and the server then aborts.
    environment.putIfAbsent("LC_ALL", "C");
    ReaperHandle.shared().entrust(PostgresSegments.class, directory(data));
  }

  private String beside(Path server, String program) {
    return server.resolveSibling(platform.isWindows() ? program + ".exe" : program).toString();
  }

  private List<String> unprivileged(String program, List<String> arguments) {
    var head =
        platform.isRoot()
            ? Stream.of("/bin/sh", "-c", AS_POSTGRES, "postgres", program)
            : Stream.of(program);
    return Stream.concat(head, arguments.stream()).toList();
  }

  /**
   * On Windows, only {@code pg_ctl} drops an administrator's rights. It normally exits once the
   * lock file reports readiness, which would detach the server from the node's process tree. It
   * therefore watches another folder, and so waits until the server exits. Its shell expands the
   * variable.
   */
  private static List<String> inForeground(String pgCtl, Path data) {
    try {
      Files.writeString(Files.createDirectories(data.resolve("pg_ctl")).resolve("PG_VERSION"), "");
    } catch (IOException failure) {
      throw new SetupFailure("cannot write to " + data + ": " + failure, failure);
    }
    return List.of(
        pgCtl, "start", "-s", "-w", "-t", "100000000", "-D", "pg_ctl", "-o", "%" + OPTIONS + "%");
  }

  /** Quotes an argument for Windows' C runtime, in which backslashes escape only before a quote. */
  private static String quoted(String argument) {
    return '"' + argument.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\\\"") + '"';
  }

  /**
   * Returns whether a killed server leaves shared memory and semaphores that Ordeal cannot list.
   */
  private boolean hidesLeaks() {
    return platform.isPosix() && !platform.isLinux();
  }

  @Override
  public Optional<String> closingSignal() {
    return hidesLeaks() ? Optional.of("QUIT") : Optional.empty();
  }

  @Override
  public void ended(Path data) {
    // On Linux, the folder may be on a stalled disk, and SharedMemory has seen the segment.
    if (hidesLeaks()) {
      new PostgresSegments().clean(directory(data));
    }
    ReaperHandle.shared().release(PostgresSegments.class, directory(data));
  }

  private static String directory(Path data) {
    return data.resolve(FOLDER).toAbsolutePath().toString();
  }
}
