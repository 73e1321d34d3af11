package dev.ordeal.systems;

import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.runtime.NodeServer;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;

/**
 * Runs one node of a system under test until the process is killed.
 *
 * <p>The node prints {@code n1 ready on 127.0.0.1:4001} once it accepts requests. The exit code is
 * 2 if the arguments are invalid, and 1 if the node could not start or its disk failed. With {@code
 * --until-stdin-ends}, the node exits when its standard input is closed, so that it cannot outlive
 * its parent process.
 */
public final class Main {
  private static final int MISUSE = 2;
  private static final int FAILED = 1;

  private Main() {}

  /** Starts the node that the arguments describe. Run it without arguments to print the usage. */
  public static void main(String[] args) throws InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, why) -> fail("failed with an uncaught exception", why));
    NodeOptions options;
    NodeProgram program;
    try {
      options = NodeOptions.parse(args);
      program = Systems.named(options.system(), options.options()).get();
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(NodeOptions.usage());
      System.exit(MISUSE);
      return;
    }
    try {
      var node =
          new NodeServer(
              options.place(), program, System.out, why -> fail("cannot write its data", why));
      System.out.println(
          options.place().name()
              + " ready on "
              + options.place().listen().host()
              + ":"
              + node.port());
      System.out.flush();
    } catch (IOException e) {
      System.err.println(options.place().name() + " cannot start: " + e.getMessage());
      System.exit(FAILED);
    }
    if (options.untilStdinEnds()) {
      haltAtEndOf(System.in);
    }
    new CountDownLatch(1).await();
  }

  private static void fail(String what, Throwable why) {
    System.out.println(Instant.now() + " this node exits because it " + what + ": " + why);
    why.printStackTrace();
    System.out.flush();
    Runtime.getRuntime().halt(FAILED);
  }

  /** Halts the JVM when the stream ends, which happens however the parent process dies. */
  private static void haltAtEndOf(InputStream in) {
    try {
      while (in.read() >= 0) {
        // The input is discarded.
      }
    } catch (IOException e) {
      // An unreadable stdin counts as closed.
    }
    Runtime.getRuntime().halt(0);
  }
}
