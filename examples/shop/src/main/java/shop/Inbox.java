package shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.springframework.stereotype.Component;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.XAutoClaimParams;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

/** Delivers each message of {@link Events} at least once, to one of the replicas. */
@Component
class Inbox {
  private static final String GROUP = "shipping";
  private static final int REDELIVERY_MILLIS = 2000;
  private static final StreamEntryID OLDEST = new StreamEntryID();

  private final String consumer = UUID.randomUUID().toString();
  private final RedisClient redis;
  private final Bug bug;
  private boolean joined;

  Inbox(RedisClient redis, Bug bug) {
    this.redis = redis;
    this.bug = bug;
  }

  /** Passes the order of each available message to the handler. */
  void poll(LongConsumer handler) {
    for (StreamEntry message : receive()) {
      long order = Long.parseLong(message.getFields().get("order"));
      if (bug == Bug.EARLY_ACK) {
        redis.xack(Events.STREAM, GROUP, message.getID());
        handler.accept(order);
      } else {
        handler.accept(order);
        redis.xack(Events.STREAM, GROUP, message.getID());
      }
    }
  }

  /** Returns the messages that no replica has acknowledged in time, and then the new ones. */
  private List<StreamEntry> receive() {
    join();
    var limit = new XAutoClaimParams().count(200);
    var overdue =
        redis.xautoclaim(Events.STREAM, GROUP, consumer, REDELIVERY_MILLIS, OLDEST, limit);
    var messages = new ArrayList<>(overdue.getValue());
    var undelivered = Map.of(Events.STREAM, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
    var streams = redis.xreadGroup(GROUP, consumer, new XReadGroupParams().count(200), undelivered);
    if (streams != null) {
      streams.forEach(stream -> messages.addAll(stream.getValue()));
    }
    return messages;
  }

  private void join() {
    try {
      if (!joined) {
        redis.xgroupCreate(Events.STREAM, GROUP, OLDEST, true);
      }
    } catch (JedisDataException failure) {
      if (!failure.getMessage().startsWith("BUSYGROUP")) {
        throw failure;
      }
    }
    joined = true;
  }
}
