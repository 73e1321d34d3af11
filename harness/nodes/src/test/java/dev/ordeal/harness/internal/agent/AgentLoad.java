package dev.ordeal.harness.internal.agent;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A small program that creates a file in the folder of its argument, and then runs the commands on
 * its standard input until that ends.
 */
final class AgentLoad {
  static final String READY = "ready";
  static final int WRITES = 10_000;
  static final int ROUND_TRIPS = 2_000;

  private static final int BYTES = 64;

  private AgentLoad() {}

  public static void main(String[] arguments) throws IOException {
    try (var file = new RandomAccessFile(new File(arguments[0], "load"), "rw")) {
      System.out.println(READY);
      var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String command; (command = in.readLine()) != null; ) {
        System.out.println(
            command.equals("time") ? System.currentTimeMillis() : measure(command, file));
      }
    }
  }

  /** Returns the wall time and the CPU time of one batch, in nanoseconds. */
  private static Object measure(String load, RandomAccessFile file) throws IOException {
    var threads = ManagementFactory.getThreadMXBean();
    long cpu = threads.getCurrentThreadCpuTime();
    long wall = System.nanoTime();
    if (load.equals("files")) {
      write(file);
    } else {
      exchange();
    }
    return (System.nanoTime() - wall) + " " + (threads.getCurrentThreadCpuTime() - cpu);
  }

  private static void write(RandomAccessFile file) throws IOException {
    var bytes = new byte[BYTES];
    file.seek(0);
    for (int count = 0; count < WRITES; count++) {
      file.write(bytes);
    }
  }

  /** One thread serves both ends, so that no context switch hides the cost of the hooks. */
  private static void exchange() throws IOException {
    var bytes = new byte[BYTES];
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var client = new Socket(server.getInetAddress(), server.getLocalPort());
        var peer = server.accept()) {
      for (int count = 0; count < ROUND_TRIPS; count++) {
        client.getOutputStream().write(bytes);
        peer.getInputStream().readNBytes(bytes, 0, BYTES);
        peer.getOutputStream().write(bytes);
        client.getInputStream().readNBytes(bytes, 0, BYTES);
      }
    }
  }
}
