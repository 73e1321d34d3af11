package dev.ordeal.agent;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Calls every hooked method of the JDK once, and reports those whose hook did not run. These
 * methods are internal, so another JDK may lack one. The test runs beside the node's main method.
 */
final class SelfTest extends Thread {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String FOLDER_PREFIX = "ordeal-self-test-";

  private final Link link;
  private final Points points;

  private final boolean hasPoints;

  SelfTest(Link link, Points points, boolean hasPoints) {
    super("ordeal-agent-test");
    this.link = link;
    this.points = points;

    this.hasPoints = hasPoints;
  }

  /** Returns whether a file belongs to the self-test of this JVM, or of one that was killed. */
  static boolean owns(Path file) {
    Path folder = file.getParent();
    return folder != null && String.valueOf(folder.getFileName()).startsWith(FOLDER_PREFIX);
  }

  @Override
  public void run() {
    var report = new ArrayList<Object>(List.of(Protocol.TESTED));
    if (hasPoints) {
      Set<Object> passed = new HashSet<>();
      points.thread().passed = passed;
      String socketTrouble = "";
      String fileTrouble = "";
      try {
        useSockets();
      } catch (IOException | RuntimeException failure) {
        socketTrouble = " (untested: " + failure + ")";
      }
      try {
        useFiles();
      } catch (IOException | RuntimeException failure) {
        fileTrouble = " (untested: " + failure + ")";
      }
      for (HookedMethod method : HookedMethod.OF_JDK) {
        if (!passed.contains(method)) {
          report.add(
              method
                  + (method.call() != null && method.call().isOfSocket()
                      ? socketTrouble
                      : fileTrouble));
        }
      }
    }

    points.endSelfTest();
    link.send(report.toArray());
  }

  private static void useSockets() throws IOException {
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var server = ServerSocketChannel.open().bind(loopback);
        var plain = new Socket(Proxy.NO_PROXY);
        var adapted = SocketChannel.open();
        var channel = SocketChannel.open()) {
      for (Socket socket : List.of(plain, adapted.socket())) {
        socket.connect(server.getLocalAddress(), TIMEOUT_MILLIS);
        try (var peer = server.accept()) {
          socket.getOutputStream().write(new byte[1]);
          peer.read(ByteBuffer.allocate(1));
          peer.write(ByteBuffer.allocate(1));
          socket.getInputStream().readNBytes(1);
        }
      }
      channel.connect(server.getLocalAddress());
    }
  }

  private static void linkToItself(Path file) {
    try {
      Files.createLink(file, file);
    } catch (IOException | UnsupportedOperationException expected) {
      // The call has passed its hook, even on a file system without links.
    }
  }

  private static void useFiles() throws IOException {
    String name = FOLDER_PREFIX + Long.toHexString(System.nanoTime());
    Path folder = Files.createDirectory(Path.of(System.getProperty("java.io.tmpdir"), name));
    Path first = folder.resolve("first");
    Path second = folder.resolve("second");
    try {
      File file = first.toFile();
      file.createNewFile();
      try (var stream = new FileOutputStream(file);
          var random = new RandomAccessFile(file, "rw")) {
        stream.write(0);
        stream.write(new byte[1]);
        random.write(0);
        random.writeBytes("0");
        random.writeChars("0");
        random.getChannel().transferTo(0, 0, stream.getChannel());
        stream.getChannel().transferFrom(random.getChannel(), 0, 0);
      }
      file.setLastModified(0);
      Files.setLastModifiedTime(first, Files.getLastModifiedTime(first));
      file.renameTo(second.toFile());
      second.toFile().delete();
      Files.newOutputStream(first).close();
      Files.newByteChannel(first, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
      linkToItself(first);
      Files.copy(first, second);
      Files.move(first, second, StandardCopyOption.REPLACE_EXISTING);
      try (var channel =
          FileChannel.open(first, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {

        channel.write(ByteBuffer.allocate(1));
        channel.truncate(1);
        // A direct buffer passes the same hook, and mapping a file is slow the first time.
        ((MappedByteBuffer) ByteBuffer.allocateDirect(0)).force(0, 0);
        channel.force(false);
        channel.map(FileChannel.MapMode.READ_ONLY, 0, 0);
      } catch (NonReadableChannelException expected) {
        // The mapping has passed its hook.
      }
    } finally {
      Files.deleteIfExists(first);
      Files.deleteIfExists(second);
      Files.delete(folder);
    }
  }
}
