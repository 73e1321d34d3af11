package dev.ordeal.results.cli;

import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * The {@code serve} command: serves the HTML reports of stored runs over HTTP on the loopback
 * address. Runs that are still in progress are included.
 */
@Command(
    name = "serve",
    description =
        "Serves the HTML reports of the store on 127.0.0.1, including those of running trials.",
    mixinStandardHelpOptions = true)
final class ServeCommand implements Callable<Integer> {
  @ParentCommand private @Nullable Main main;
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "The port to listen on (default: any free port).")
  private int port;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    RunStore store = Objects.requireNonNull(main).store();
    try (var server = new StoreServer(store, port)) {
      out.println(
          "http://127.0.0.1:"
              + server.port()
              + "/ serves "
              + store.root()
              + "; press Ctrl-C to stop");
      out.flush();
      Thread.currentThread().join();
    } catch (IOException taken) {
      throw new UncheckedIOException("port " + port + " cannot be used: " + taken, taken);
    }
    return ExitCode.VALID;
  }
}
