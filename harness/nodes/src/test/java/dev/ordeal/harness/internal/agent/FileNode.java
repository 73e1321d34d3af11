package dev.ordeal.harness.internal.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * A node that changes files. Its arguments are its host, port and data folder. A command is the
 * name of a file, followed by the steps to apply to it.
 */
public final class FileNode {
  private static final int ROUNDS = 25;
  private static final List<FileChannel> HELD = new ArrayList<>();

  private FileNode() {}

  public static void main(String[] arguments) throws Exception {
    try (var server =
        new ServerSocket(Integer.parseInt(arguments[1]), 0, InetAddress.getByName(arguments[0]))) {
      System.out.println(AgentNode.READY);
      while (true) {
        try (var client = server.accept()) {
          var line =
              new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
          if (line != null) {
            client.getOutputStream().write(respond(arguments[2], line.split(" ")).getBytes(UTF_8));
          }
        } catch (IOException lost) {
          // A probe has gone.
        }
      }
    }
  }

  static String respond(String folder, String[] command) {
    try {
      for (int at = 1; at < command.length; at++) {
        apply(command[at], Path.of(folder).resolve(command[0]));
      }
      return "ok";
    } catch (Exception failure) {
      return failure.toString();
    }
  }

  private static void apply(String step, Path file) throws Exception {
    Path other = Path.of(file + "." + step);
    switch (step) {
      case "append" -> Files.write(file, new byte[1], CREATE, APPEND);
      case "overwrite" -> Files.write(file, new byte[2]);
      case "hold" -> HELD.add(FileChannel.open(file, WRITE));
      case "delete" -> Files.delete(file);
      case "rename" -> Files.move(file, other);
      case "replace" -> Files.move(Files.write(other, new byte[3]), file, ATOMIC_MOVE);
      case "copy" ->
          Files.copy(Files.write(other, new byte[4]), file, REPLACE_EXISTING, COPY_ATTRIBUTES);
      case "link" -> apply("overwrite", Files.createLink(other, file));
      case "symlink" -> apply("append", Files.createSymbolicLink(other, file));
      case "dot" -> apply("append", file.resolveSibling("./" + file.getFileName()));
      case "temp" ->
          apply("append", File.createTempFile("tmp", "", file.getParent().toFile()).toPath());
      case "touch" -> {
        file.toFile().setLastModified(1_000);
        Files.setLastModifiedTime(file, FileTime.fromMillis(2_000));
        Files.setAttribute(file, "lastModifiedTime", FileTime.fromMillis(3_000));
      }
      case "resize" -> resize(file, other);
      case "rotate" -> rotate(file, other);
      case "log" -> log(file);
      case "throw" -> failToWrite(file);
      case "close" -> closeDuringWrites(file);
      case "race" -> race(file);
      case "async" -> {
        try (var channel = AsynchronousFileChannel.open(file, WRITE)) {
          channel.write(ByteBuffer.allocate(1), channel.size()).get();
        }
      }
      case "async-while-open" -> {
        try (var stream = new FileOutputStream(file.toFile())) {
          stream.write(1);
          apply("async", file);
          stream.write(1);
        }
      }
      case "child-append" -> shell("echo more >> \"$0\"", file);
      case "child-truncate" -> shell(": > \"$0\"", file);
      case "child-overwrite" -> shell("printf x 1<> \"$0\"", file);
      case "child-replace" -> shell("mv \"$0\" \"${0%.*}\"", Files.write(other, new byte[1]));
      default -> throw new IllegalArgumentException(step);
    }
  }

  private static void shell(String script, Path file) throws IOException, InterruptedException {
    new ProcessBuilder("/bin/sh", "-c", script, file.toString()).start().waitFor();
  }

  private static void resize(Path file, Path other) throws IOException {
    try (var random = new RandomAccessFile(file.toFile(), "rw");
        var source = FileChannel.open(Files.write(other, new byte[8]))) {
      random.setLength(5);
      source.transferTo(0, 8, random.getChannel());
      random.getChannel().transferFrom(source, 8, 8);
      random.getChannel().truncate(3).force(true);
    }
  }

  private static void rotate(Path file, Path other) throws IOException {
    try (var old = new FileOutputStream(file.toFile())) {
      Files.move(file, other, ATOMIC_MOVE);
      Files.write(file, new byte[1]);
      old.write(1);
      Files.delete(other);
      old.write(1);
    }
  }

  private static void log(Path file) throws IOException {
    var handler = new FileHandler(file.toString(), 1, 2);
    for (int count = 0; count < 3; count++) {
      handler.publish(new LogRecord(Level.INFO, "text"));
    }
    handler.close();
  }

  private static void failToWrite(Path file) throws IOException {
    try (var readOnly = FileChannel.open(file)) {
      readOnly.write(ByteBuffer.allocate(1));
    } catch (NonWritableChannelException expected) {
      // The call has passed its entry, but no return.
    }
  }

  private static void closeDuringWrites(Path file) throws Exception {
    var hasWritten = new CountDownLatch(1);
    FutureTask<Boolean> writer;
    try (var channel = FileChannel.open(file, CREATE, APPEND)) {
      writer =
          new FutureTask<>(() -> {
            try {
              while (true) {
                channel.write(ByteBuffer.allocate(1));
                hasWritten.countDown();
              }
            } catch (ClosedChannelException expected) {
              return true;
            }
          });
      new Thread(writer).start();
      hasWritten.await();
    }
    writer.get();
  }

  private static void race(Path file) throws Exception {
    var tasks = new ArrayList<FutureTask<Boolean>>();
    for (String step : new String[] {"append", "dot", "overwrite", "replace", "rotate", "resize"}) {
      var task =
          new FutureTask<>(() -> {
            for (int round = 0; round < ROUNDS; round++) {
              apply(step, file);
            }
            return true;
          });
      tasks.add(task);
      new Thread(task).start();
    }
    for (var task : tasks) {
      task.get();
    }
  }
}
