package dev.ordeal.systems;

import dev.ordeal.systems.runtime.NodeServer;
import java.io.IOException;

/** Runs one node with disk syncs disabled, until its standard input is closed. */
public final class UnsyncedMain {

  private UnsyncedMain() {}

  /** Takes the arguments of {@link Main}. */
  @SuppressWarnings("ClosingStandardOutputStreams") // The process ends with the server.
  public static void main(String[] args) throws IOException {
    var options = NodeOptions.parse(args);
    var program = new Unsynced(Systems.named(options.system(), options.options()).get());
    try (var node =
        new NodeServer(options.place(), program, System.out, why -> Runtime.getRuntime().halt(1))) {
      System.out.println(options.place().name() + " serves on port " + node.port());
      while (System.in.read() >= 0) {
        continue;
      }
    }
  }
}
