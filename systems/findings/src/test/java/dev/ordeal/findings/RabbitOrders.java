package dev.ordeal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * An application that passes its orders through a quorum queue, and lists those that it has
 * consumed at {@code /shipments}. Its mistakes are {@code no confirms} and {@code no
 * resubscription}.
 */
final class RabbitOrders {
  private static final String QUEUE = "orders";
  private static final Path SHIPMENTS = Path.of("shipments");
  private static final int TIMEOUT_MILLIS = 2000;

  private RabbitOrders() {}

  public static void main(String[] arguments) throws IOException, TimeoutException {
    var factory = new ConnectionFactory();
    factory.setRequestedHeartbeat(2);
    factory.setConnectionTimeout(TIMEOUT_MILLIS);
    factory.setHandshakeTimeout(2 * TIMEOUT_MILLIS);
    factory.setNetworkRecoveryInterval(500);
    factory.setTopologyRecoveryEnabled(!OrderApi.has("no resubscription"));
    Connection broker = factory.newConnection(Address.parseAddresses(OrderApi.url()));
    consume(broker.createChannel());
    var publisher = new Publisher(broker);
    OrderApi.serve(arguments, publisher::publish)
        .createContext(
            "/shipments",
            request -> OrderApi.respond(request, 200, Files.readAllLines(SHIPMENTS).toString()));
  }

  private static void consume(Channel channel) throws IOException {
    Files.writeString(SHIPMENTS, "", CREATE, APPEND);
    channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
    channel.basicConsume(
        QUEUE,
        false,
        (_, message) -> {
          Files.writeString(SHIPMENTS, new String(message.getBody(), UTF_8) + "\n", APPEND);
          channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
        },
        _ -> {});
  }

  /**
   * Replaces a channel that gets no confirms. In RabbitMQ 3.10, one that was opened while the queue
   * had no leader can stay so until the old leader returns.
   */
  private static final class Publisher {
    private final Connection broker;
    private final Semaphore replacing = new Semaphore(1);
    private volatile RabbitConfirms current;

    Publisher(Connection broker) throws IOException {
      this.broker = broker;
      current = new RabbitConfirms(broker.createChannel());
    }

    void publish(long id)
        throws IOException, InterruptedException, ExecutionException, TimeoutException {
      RabbitConfirms used = current;
      var confirm = used.publish(QUEUE, ("" + id).getBytes(UTF_8));
      try {
        if (!OrderApi.has("no confirms")) {
          confirm.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
      } catch (CancellationException | TimeoutException unconfirmed) {
        replace(used);
        throw unconfirmed;
      }
    }

    private void replace(RabbitConfirms failed) throws IOException {
      if (replacing.tryAcquire()) {
        try {
          if (current.equals(failed) && broker.isOpen()) {
            current = new RabbitConfirms(broker.createChannel());
            failed.channel.abort();
          }
        } finally {
          replacing.release();
        }
      }
    }
  }

  /**
   * Matches the broker's confirms with the messages. The numbers begin again after a recovery, so
   * the messages that are open when a channel closes fail.
   */
  private static final class RabbitConfirms {
    private final Channel channel;
    private final NavigableMap<Long, CompletableFuture<Boolean>> open =
        new ConcurrentSkipListMap<>();

    RabbitConfirms(Channel channel) throws IOException {
      this.channel = channel;
      channel.confirmSelect();
      channel.addConfirmListener(
          (tag, isAll) -> take(isAll ? 0 : tag, tag, one -> one.complete(true)),
          (tag, isAll) -> take(isAll ? 0 : tag, tag, one -> one.cancel(false)));
      channel.addShutdownListener(_ -> take(0, Long.MAX_VALUE, one -> one.cancel(false)));
    }

    synchronized Future<Boolean> publish(String queue, byte[] body) throws IOException {
      var confirm = new CompletableFuture<Boolean>();
      long number = channel.getNextPublishSeqNo();
      open.put(number, confirm);
      try {
        channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, body);
      } catch (IOException | RuntimeException failure) {
        open.remove(number);
        throw failure;
      }
      return confirm;
    }

    private void take(long from, long to, Consumer<CompletableFuture<Boolean>> result) {
      var some = open.subMap(from, true, to, true);
      for (var one = some.pollFirstEntry(); one != null; one = some.pollFirstEntry()) {
        result.accept(one.getValue());
      }
    }
  }
}
