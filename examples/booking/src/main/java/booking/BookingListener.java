package booking;

import booking.payments.ChargeRequest;
import booking.payments.PaymentsGrpc.PaymentsBlockingStub;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Charges for paid bookings, and maintains the read model. An event may arrive more than once. */
@Component
class BookingListener {
  private static final String UPSERT =
      """
      insert into booking_view (id, status, version) values (?, ?, ?)
      on conflict (id) do update set status = excluded.status, version = excluded.version
      where booking_view.version < excluded.version
      """;

  private final JdbcClient jdbc;
  private final PaymentsBlockingStub payments;
  private final JsonMapper json;
  private final Executor executor;

  BookingListener(
      JdbcClient jdbc, PaymentsBlockingStub payments, JsonMapper json, @Value("${bug}") Bug bug) {
    this.jdbc = jdbc;
    this.payments = payments;
    this.json = json;
    this.executor = bug == Bug.EARLY_COMMIT ? Executors.newFixedThreadPool(4) : Runnable::run;
  }

  @KafkaListener(topics = BookingEvent.TOPIC)
  void receive(String message) {
    executor.execute(() -> process(json.readValue(message, BookingEvent.class)));
  }

  private void process(BookingEvent event) {
    if (event.status() == Booking.Status.PAID) {
      var charge =
          ChargeRequest.newBuilder()
              .setIdempotencyKey("booking-" + event.bookingId())
              .setBookingId(event.bookingId());
      payments.withDeadlineAfter(Duration.ofSeconds(5)).charge(charge.build());
    }
    jdbc.sql(UPSERT).params(event.bookingId(), event.status().name(), event.version()).update();
  }
}
