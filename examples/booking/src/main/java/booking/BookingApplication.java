package booking;

import booking.payments.PaymentsGrpc;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.backoff.FixedBackOff;

/** A booking service that publishes its changes to Kafka, and charges for paid bookings. */
@SpringBootApplication
@EnableScheduling
public class BookingApplication {
  public static void main(String[] args) {
    SpringApplication.run(BookingApplication.class, args);
  }

  @Bean
  NewTopic bookingTopic() {
    return TopicBuilder.name(BookingEvent.TOPIC).partitions(4).build();
  }

  /** The default handler skips a record after ten failures. */
  @Bean
  DefaultErrorHandler retryUntilProcessed() {
    return new DefaultErrorHandler(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
  }

  @Bean
  PaymentsGrpc.PaymentsBlockingStub payments(GrpcChannelFactory channels) {
    return PaymentsGrpc.newBlockingStub(channels.createChannel("payments"));
  }
}
