package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.client.TcpRpc;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.classpath.ClassPathWords;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The training run that creates a class data sharing archive ({@link ClassArchive}) for a Java
 * node. It runs the node's program alone until the program accepts a connection. It then terminates
 * the program, whose JVM writes the loaded classes to the archive as it exits.
 *
 * @param like an example of a node's configuration, from which the training run takes the names of
 *     the ports and peers that the program may look up
 */
public record ClassArchiveTraining(JavaCommand command, ClassArchive wanted, Example like) {
  /** A node's addresses, and the function that computes its environment from them. */
  public record Example(
      NodePlace place, Function<? super NodePlace, ? extends Map<String, String>> environment) {}

  private static final long BOUND_SECONDS = 20;
  private static final Duration PING = Duration.ofMillis(500);

  void run() throws IOException {
    var folder = wanted.file().toAbsolutePath().resolveSibling("training");
    Files.createDirectories(folder);
    var written = folder.resolve("classes.jsa");
    try (var free = new LoopbackPorts()) {
      train(place(free, folder), written);
      if (!Files.exists(written)) {
        throw new IOException(
            "the JVM that was started to create a class data sharing (CDS) archive exited without"
                + " writing it");
      }
      new VersionedClasses(wanted.classPath()).requireNoneLoaded(folder);
      Files.move(
          written,
          wanted.file(),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Folders.delete(folder);
    }
  }

  private NodePlace place(LoopbackPorts free, Path folder) {
    var more = new TreeMap<String, NodePlace.Port>();
    like.place()
        .ports()
        .keySet()
        .forEach(port -> more.put(port, new NodePlace.Port(free.take(), others(free))));
    return new NodePlace(
        like.place().name(),
        free.take(),
        others(free),
        folder.toString(),
        more,
        unused(like.place().endpoints(), free),
        unused(like.place().advertised(), free),
        like.place().trust());
  }

  private static List<NodePlace.Endpoint> unused(List<NodePlace.Endpoint> all, LoopbackPorts free) {
    return all.stream()
        .map(one -> new NodePlace.Endpoint(one.service(), one.node(), one.port(), free.take()))
        .toList();
  }

  /** Returns peer addresses on which nothing listens. */
  private SortedMap<String, HostPort> others(LoopbackPorts free) {
    var others = new TreeMap<String, HostPort>();
    like.place().peers().keySet().forEach(other -> others.put(other, free.take()));
    return others;
  }

  private void train(NodePlace place, Path archive) throws IOException {
    var program = new ArrayList<String>();
    program.add(HelperJvm.JAVA);
    program.addAll(command.flags());
    program.add(VersionedClasses.LOGGING);
    program.add("-XX:ArchiveClassesAtExit=" + archive);
    program.addAll(ClassPathWords.of(wanted.classPath()));
    program.add(command.mainClass());
    program.addAll(command.arguments().apply(place));
    var builder =
        new ProcessBuilder(program)
            .directory(archive.toAbsolutePath().resolveSibling(".").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().putAll(like.environment().apply(place));
    var process = builder.start();
    ReaperHandle.shared().watch(process.toHandle());
    try {
      awaitPort(process, place.listen());
      ping(place);
      process.destroy();
      if (!Waiting.uninterruptibly(TimeUnit.SECONDS.toNanos(BOUND_SECONDS), process::waitFor)) {
        throw new IOException(
            "the JVM that was started to create a class data sharing (CDS) archive did not exit on"
                + " SIGTERM");
      }
    } finally {
      process.destroyForcibly();
      ReaperHandle.shared().forget(process.toHandle());
    }
  }

  private static void awaitPort(Process process, HostPort listen) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(BOUND_SECONDS);
    while (true) {
      try (var probe = new Socket()) {
        probe.connect(new InetSocketAddress(listen.host(), listen.port()), 1_000);
        return;
      } catch (IOException notYet) {
        if (System.nanoTime() - deadline > 0 || ends(process)) {
          throw new IOException(
              "cannot create a class data sharing (CDS) archive: the node's program exited or did"
                  + " not listen on "
                  + listen,
              notYet);
        }
      }
    }
  }

  private static boolean ends(Process process) {
    return Waiting.uninterruptibly(TimeUnit.MILLISECONDS.toNanos(10), process::waitFor);
  }

  /** Sends a JSON ping, so that request-handling classes are loaded. No response is required. */
  private static void ping(NodePlace place) {
    var address = new InetSocketAddress(place.listen().host(), place.listen().port());
    try (var rpc = new TcpRpc(place.name(), address)) {
      var pong = rpc.call(Map.of("type", "ping"), PING).toCompletableFuture();
      Waiting.uninterruptibly(
          PING.toNanos() * 2,
          (time, unit) -> {
            try {
              return pong.get(Math.max(0, time), unit) != null;
            } catch (ExecutionException | TimeoutException timedOut) {
              return false;
            }
          });
    }
  }
}
