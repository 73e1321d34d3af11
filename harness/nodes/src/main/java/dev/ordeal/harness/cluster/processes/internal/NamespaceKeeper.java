package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A shell that keeps a network namespace alive, and runs commands in it. The kernel destroys a
 * namespace and its interfaces when its last process exits. The shell exits when its standard input
 * closes, so the namespace disappears with this JVM, even if the JVM is killed.
 */
final class NamespaceKeeper implements AutoCloseable {
  private final Process process;
  private final Shell shell;

  /**
   * Starts the shell. The namespace exists once the shell has run a command.
   *
   * @param prefix the command that creates the namespace and then executes its arguments
   */
  NamespaceKeeper(String name, List<String> prefix, Platform platform) throws IOException {
    var command = new ArrayList<>(prefix);
    command.addAll(List.of(platform.program("bash").orElseThrow().toString(), "-s"));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    var environment = builder.environment();
    environment.clear();
    environment.put(
        "PATH", platform.path().stream().map(Path::toString).collect(Collectors.joining(":")));
    OrphanSweep.mark(environment);
    process = builder.start();
    shell = new Shell("the shell in the network namespace of " + name, process.getOutputStream());
    Daemons.start("ordeal-namespace-" + name, this::read);
  }

  private void read() {
    var buffer = new byte[8192];
    try (var output = process.getInputStream()) {
      for (int length; (length = output.read(buffer)) >= 0; ) {
        shell.received(buffer, length);
      }
    } catch (IOException closed) {
      // The shell was killed.
    } finally {
      shell.ended();
    }
  }

  long pid() {
    return process.pid();
  }

  Shell shell() {
    return shell;
  }

  /**
   * Runs a script that stops at its first error.
   *
   * @throws IllegalStateException with the script's output if it fails
   */
  void require(String script) {
    var result = shell.run("set -e\n" + script);
    if (result.code() != 0) {
      throw new IllegalStateException(result.output());
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
