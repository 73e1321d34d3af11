package booking;

import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Stores each event with its change, and relays the events to Kafka at least once, in order. */
@Component
class Outbox {
  record Row(long id, long bookingId, String payload) {}

  private final JdbcClient jdbc;
  private final KafkaTemplate<String, String> kafka;
  private final JsonMapper json;
  private final Bug bug;

  Outbox(
      JdbcClient jdbc,
      KafkaTemplate<String, String> kafka,
      JsonMapper json,
      @Value("${bug}") Bug bug) {
    this.jdbc = jdbc;
    this.kafka = kafka;
    this.json = json;
    this.bug = bug;
  }

  void add(Booking booking) {
    var event = new BookingEvent(booking.id, booking.status, booking.version);
    jdbc.sql("insert into outbox (booking_id, payload) values (?, ?)")
        .params(booking.id, json.writeValueAsString(event))
        .update();
  }

  @Scheduled(fixedDelay = 100)
  @Transactional
  void relay() {
    var lock = bug == Bug.PARALLEL_RELAYS ? "for update skip locked" : "for update";
    long cursor = bug == Bug.OUTBOX_CURSOR ? lastSent() : 0;
    var rows =
        jdbc.sql("select * from outbox where id > ? order by id limit 500 " + lock)
            .param(cursor)
            .query(Row.class)
            .list();
    if (rows.isEmpty()) {
      return;
    }
    var sends =
        rows.stream()
            .map(row -> kafka.send(BookingEvent.TOPIC, "" + row.bookingId(), row.payload()))
            .toArray(CompletableFuture<?>[]::new);
    if (bug != Bug.UNCHECKED_SEND) {
      CompletableFuture.allOf(sends).join();
    }
    var ids = rows.stream().map(Row::id).toList();
    jdbc.sql("delete from outbox where id in (:ids)").param("ids", ids).update();
    if (bug == Bug.OUTBOX_CURSOR) {
      jdbc.sql("insert into outbox_cursor values (?)").param(ids.get(ids.size() - 1)).update();
    }
  }

  private long lastSent() {
    return jdbc.sql("select coalesce(max(id), 0) from outbox_cursor").query(Long.class).single();
  }
}
