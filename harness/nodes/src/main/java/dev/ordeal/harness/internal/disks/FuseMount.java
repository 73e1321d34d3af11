package dev.ordeal.harness.internal.disks;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.disks.fuse.FuseMain;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A mounted FUSE file system, the companion process that serves it, and the control connection to
 * that process.
 */
final class FuseMount implements AutoCloseable {
  private static final int START_MILLIS = 30_000;
  private static final int RESPONSE_MILLIS = 30_000;
  private static final long HEAP_MIB = 64;
  private static final long MIB = 1 << 20;
  private static final int COMPLAINT_MILLIS = 1_000;
  private static final int PRINTED_MAX = 10_000;

  /** Opens /dev/fuse as descriptor 0, mounts it, and replaces the shell with the server's JVM. */
  private static final String SCRIPT =
      "exec 0<>/dev/fuse && mount -i -t "
          + Unmount.TYPE
          + " -o fd=0,rootmode=40000,user_id=0,group_id=0,allow_other,default_permissions,nodev,"
          + "nosuid ordeal \"$1\" && shift && exec \"$@\"";

  private static final System.Logger LOG = System.getLogger(FuseMount.class.getName());
  private static final ReaperHandle REAPER = ReaperHandle.shared();

  private final String mountPoint;
  private final StringBuffer printed = new StringBuffer();
  private @Nullable Process companion;
  private @Nullable Thread complaints;
  private @Nullable Socket line;
  private volatile boolean ready;
  private boolean mapsFiles;
  private @Nullable BufferedReader responses;

  private FuseMount(Path mountPoint) {
    this.mountPoint = mountPoint.toAbsolutePath().toString();
  }

  /**
   * Mounts a file system with one folder for each volume.
   *
   * @param mountPoint an existing folder
   * @throws SetupFailure if mounting is not possible on this machine
   */
  static FuseMount open(Path mountPoint, List<String> volumes, long capacityBytes) {
    FuseSupport.problem()
        .ifPresent(problem -> {
          throw new SetupFailure(problem);
        });
    var mount = new FuseMount(mountPoint);
    try {
      mount.start(volumes, capacityBytes);
      return mount;
    } catch (IOException failure) {
      mount.close();
      throw new SetupFailure(
          "cannot mount the fault-injecting disks: " + failure.getMessage() + mount.processOutput(),
          failure);
    }
  }

  private void start(List<String> volumes, long capacityBytes) throws IOException {
    REAPER.entrust(Unmount.class, mountPoint);
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var token = token();
      companion = launch(command(server.getLocalPort(), volumes, capacityBytes), token);
      var handle = companion.toHandle();
      REAPER.watch(handle);
      var _ = companion.onExit().thenRun(() -> REAPER.forget(handle));
      server.setSoTimeout(100);
      line = accept(server, companion);
      line.setTcpNoDelay(true);
      line.setSoTimeout(START_MILLIS);
      responses =
          new BufferedReader(new InputStreamReader(line.getInputStream(), StandardCharsets.UTF_8));
      if (!token.equals(responses.readLine())) {
        throw new IOException(
            "an unrelated process connected to the control port of the FUSE disk server; try"
                + " again");
      }
      var output = responses.readLine();
      if (output == null || !output.startsWith(FuseMain.READY)) {
        throw new IOException("the FUSE disk server exited before its file system was mounted");
      }
      line.setSoTimeout(RESPONSE_MILLIS);
      mapsFiles = !output.equals(FuseMain.READY_UNMAPPED);
      ready = true;
    }
  }

  private static Socket accept(ServerSocket server, Process companion) throws IOException {
    long deadline = System.nanoTime() + START_MILLIS * 1_000_000L;
    while (true) {
      try {
        return server.accept();
      } catch (SocketTimeoutException notYet) {
        if (!companion.isAlive() || System.nanoTime() - deadline > 0) {
          throw new IOException("the disk server did not start", notYet);
        }
      }
    }
  }

  private static String token() {
    var bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private Process launch(ProcessBuilder builder, String token) throws IOException {
    var environment = builder.environment();
    environment.put(FuseMain.TOKEN, token);
    // Its handling of paths and system error messages must not depend on the user's locale.
    environment.put("LC_ALL", "C.UTF-8");
    var process = builder.start();
    process.getOutputStream().close();
    complaints = Daemons.thread("disks-complaints", () -> collect(process));
    complaints.start();
    return process;
  }

  private ProcessBuilder command(int port, List<String> volumes, long capacityBytes) {
    long heap = HEAP_MIB + 3L * volumes.size() * capacityBytes / MIB;
    var arguments =
        new ArrayList<>(List.of(mountPoint, Integer.toString(port), Long.toString(capacityBytes)));
    arguments.addAll(volumes);
    return HelperJvm.alone(
            FuseMain.class, "-Xms16m", "-Xmx" + heap + "m", "-XX:+ExitOnOutOfMemoryError")
        .process(List.of("/bin/sh", "-c", SCRIPT, "sh", mountPoint), arguments)
        .redirectErrorStream(true);
  }

  /** Sends a command to the server, waits until it is executed, and returns the result. */
  synchronized String request(String order) {
    if (line == null || responses == null) {
      throw new IllegalStateException(
          "the fault-injecting disks are unmounted: the cluster is closed");
    }
    try {
      line.getOutputStream().write((order + "\n").getBytes(StandardCharsets.UTF_8));
      var response = responses.readLine();
      if (response == null) {
        throw new IOException("it closed the connection");
      }
      if (!response.startsWith("ok")) {
        throw new IllegalStateException(
            "the disk server rejected the command '" + order + "': " + response);
      }
      return response.substring(2).strip();
    } catch (IOException failure) {
      throw new IllegalStateException(
          "lost the connection to the disk server: " + failure.getMessage() + processOutput(),
          failure);
    }
  }

  private void collect(Process process) {
    try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String next; (next = lines.readLine()) != null; ) {
        if (ready) {
          // Earlier output is reported in the setup failure instead.
          LOG.log(System.Logger.Level.WARNING, "disk server: " + next);
        }
        if (printed.length() < PRINTED_MAX) {
          printed.append(next).append('\n');
        }
      }
    } catch (IOException ended) {
      // The process has exited, so there is no more output.
    }
  }

  /** Returns whether programs can create shared memory mappings of files on this mount. */
  boolean mapsFiles() {
    return mapsFiles;
  }

  /** Returns the output of the companion process. */
  String printed() {
    return printed.toString().strip();
  }

  private String processOutput() {
    try {
      if (complaints != null) {
        complaints.join(COMPLAINT_MILLIS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return printed().isEmpty() ? "" : "; it printed: " + printed();
  }

  /** Returns the companion process, or null if it was not started. */
  synchronized @Nullable ProcessHandle process() {
    return companion == null ? null : companion.toHandle();
  }

  /** Unmounts the FUSE file system and ends the process that serves it. Idempotent. */
  @Override
  public synchronized void close() {
    try {
      new Unmount().clean(mountPoint);
      REAPER.release(Unmount.class, mountPoint);
    } catch (IOException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while unmounting " + mountPoint, interrupted);
    } finally {
      endCompanion();
    }
  }

  private void endCompanion() {
    if (companion != null) {
      companion.destroyForcibly();
    }
    try {
      if (line != null) {
        line.close();
      }
    } catch (IOException failure) {
      throw new IllegalStateException(failure);
    } finally {
      line = null;
      responses = null;
    }
  }
}
