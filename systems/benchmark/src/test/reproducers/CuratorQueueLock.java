import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Shows that Curator's queue skips an item for as long as the session lasts, if the response to the
 * creation of the item's lock is lost. It starts its own ZooKeeper server.
 */
public class CuratorQueueLock implements QueueConsumer<String>, QueueSerializer<String> {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final List<String> ALL = List.of("1", "2", "3", "4");

  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> sawLast = new CompletableFuture<>();

  public static void main(String[] arguments) throws Exception {
    File data = Files.createTempDirectory("zookeeper").toFile();
    var server = ServerCnxnFactory.createFactory(new InetSocketAddress(LOOPBACK, 0), 0);
    server.startup(new ZooKeeperServer(data, data, 3000));
    try {
      var control = new CuratorQueueLock().consume(server.getLocalPort(), false);
      System.out.println("control, the request is lost: " + control);
      var seen = new CuratorQueueLock().consume(server.getLocalPort(), true);
      System.out.println("the response is lost:         " + seen);
      if (!control.equals(ALL)) {
        throw new IllegalStateException("the control failed");
      }
      System.out.println(seen.equals(ALL) ? "not reproduced" : "REPRODUCED");
    } finally {
      server.shutdown();
    }
  }

  /** Puts four items, cuts the connection at the lock of the first, and returns those consumed. */
  private List<String> consume(int port, boolean deliversRequest) throws Exception {
    String root = "/" + UUID.randomUUID();
    try (var proxy = new ServerSocket(0, 50, LOOPBACK);
        var writer = connect(port);
        var reader = connect(proxy.getLocalPort());
        var producer = QueueBuilder.builder(writer, null, this, root + "/items").buildQueue();
        var consumer =
            QueueBuilder.builder(reader, this, this, root + "/items")
                .lockPath(root + "/locks")
                .buildQueue()) {
      producer.start();
      producer.put("1");
      background(() -> {
        consumer.start();
        return null;
      });
      proxy.setSoTimeout(60_000);
      try (var client = proxy.accept();
          var server = new Socket(LOOPBACK, port)) {
        cutAtLock(client, server, deliversRequest);
      }
      try (var client = proxy.accept();
          var server = new Socket(LOOPBACK, port)) {
        background(() -> client.getInputStream().transferTo(server.getOutputStream()));
        background(() -> server.getInputStream().transferTo(client.getOutputStream()));
        for (String item : ALL.subList(1, ALL.size())) {
          producer.put(item);
        }
        sawLast.get(60, SECONDS);
        return List.copyOf(seen);
      }
    }
  }

  /** Forwards messages until the client creates a lock, or until the server has answered that. */
  private static void cutAtLock(Socket client, Socket server, boolean deliversRequest)
      throws Exception {
    var isLocking = new AtomicBoolean();
    var responses =
        background(() -> {
          for (byte[] response = read(server);
              !isLocking.get() || !isOfLock(response);
              response = read(server)) {
            write(client, response);
          }
          return null;
        });
    byte[] request = read(client);
    for (; !isOfLock(request); request = read(client)) {
      write(server, request);
    }
    if (deliversRequest) {
      isLocking.set(true);
      write(server, request);
      responses.get(60, SECONDS);
    }
  }

  private static boolean isOfLock(byte[] message) {
    return new String(message, ISO_8859_1).contains("/locks/queue-");
  }

  private static byte[] read(Socket from) throws IOException {
    var in = new DataInputStream(from.getInputStream());
    return in.readNBytes(in.readInt());
  }

  private static void write(Socket to, byte[] message) throws IOException {
    var out = new DataOutputStream(to.getOutputStream());
    out.writeInt(message.length);
    out.write(message);
  }

  private static <T> FutureTask<T> background(Callable<T> work) {
    var task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }

  private static CuratorFramework connect(int port) {
    var curator =
        CuratorFrameworkFactory.newClient(
            "127.0.0.1:" + port, new ExponentialBackoffRetry(1000, 3));
    curator.start();
    return curator;
  }

  @Override
  public void consumeMessage(String item) {
    seen.add(item);
    if (item.equals("4")) {
      sawLast.complete(null);
    }
  }

  @Override
  public void stateChanged(CuratorFramework curator, ConnectionState state) {}

  @Override
  public byte[] serialize(String item) {
    return item.getBytes(ISO_8859_1);
  }

  @Override
  public String deserialize(byte[] item) {
    return new String(item, ISO_8859_1);
  }
}
