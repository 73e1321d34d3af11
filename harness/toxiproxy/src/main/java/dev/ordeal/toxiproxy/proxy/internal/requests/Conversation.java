package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import dev.ordeal.toxiproxy.proxy.internal.sessions.Mysql;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Finds the requests and responses of one connection. It only observes, and keeps a bounded number
 * of bytes. A connection that it cannot parse is opaque from then on.
 */
public final class Conversation {
  private static final int SIGNATURE_BYTES = 32;

  private Dialect dialect = new OpaqueDialect("", Wait.UNKNOWN, true);
  private boolean hasData;
  private boolean hasRequests;

  /** Returns the requests that these bytes reveal. The buffer is not changed. */
  public List<Boundary> fromClient(ByteBuffer bytes) {
    if (!hasData) {
      dialect = ofClient(bytes.slice());
    }
    var found = read(bytes, true);
    hasRequests |= !found.isEmpty();
    return found;
  }

  /** Returns the responses that these bytes reveal. The buffer is not changed. */
  public List<Boundary> fromServer(ByteBuffer bytes) {
    if (!hasData && Mysql.isGreeting(bytes.slice())) {
      dialect = new MysqlDialect();
    } else if (!hasData && Dialect.text(bytes.slice(), 0, SIGNATURE_BYTES).startsWith("INFO {")) {
      dialect = new NatsDialect();
    }
    return read(bytes, false);
  }

  private Dialect ofClient(ByteBuffer first) {
    String text = Dialect.text(first, 0, SIGNATURE_BYTES);
    if (text.startsWith("*")) {
      return new RedisDialect();
    } else if (HttpDialect.begins(text)) {
      return new HttpDialect();
    } else if (PostgresDialect.begins(first)) {
      return new PostgresDialect();
    } else if (text.startsWith("\20") && text.contains("MQ")) {
      return new MqttDialect();
    } else if (text.startsWith(AmqpDialect.HEADER)) {
      return new AmqpDialect();
    } else if (MongoDialect.begins(first)) {
      return new MongoDialect();
    } else if (ZooKeeperDialect.begins(first)) {
      return new ZooKeeperDialect();
    }
    return KafkaDialect.begins(first) ? new KafkaDialect() : dialect;
  }

  private List<Boundary> read(ByteBuffer bytes, boolean isOfClient) {
    hasData = true;
    if (!parses(bytes.slice(), isOfClient)) {
      dialect =
          new OpaqueDialect(
              hasRequests || dialect.whenOpaque() != Wait.UNKNOWN ? protocol() : "",
              dialect.whenOpaque(),
              !hasRequests);
      parses(bytes.slice(), isOfClient);
    }
    return (isOfClient ? dialect.client : dialect.server).endRead(bytes.remaining());
  }

  private boolean parses(ByteBuffer bytes, boolean isOfClient) {
    try {
      return isOfClient ? dialect.fromClient(bytes) : dialect.fromServer(bytes);
    } catch (RuntimeException malformed) {
      return false;
    }
  }

  /** Returns a word such as {@code postgresql}, or "" if the protocol is unknown. */
  public String protocol() {
    return dialect.protocol();
  }

  /** Returns the oldest request that awaits its response. */
  public Optional<Call> pending() {
    return dialect.oldest();
  }
}
