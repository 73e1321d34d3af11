package dev.ordeal.harness.client;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class HandlersTest {

  @Test
  void an_operation_is_ok_when_its_handler_returns() throws Exception {
    var written = new ArrayList<Object>();
    var write = Op.invoke("write", 7L);
    try (var client = Client.does("write", op -> written.add(op.value()))) {
      assertThat(client.invoke(write)).isEqualTo(write.ok());
    }
    assertThat(written).containsExactly(7L);
  }

  @Test
  void a_periodic_task_survives_failures_until_the_client_is_closed() throws Exception {
    var renewals = new CountDownLatch(3);
    var thread = new AtomicReference<Thread>();
    var client =
        Client.does("write", op -> {})
            .every(
                ofMillis(1),
                () -> {
                  thread.set(Thread.currentThread());
                  renewals.countDown();
                  throw new IllegalStateException("not this time");
                })
            .closing(() -> {});
    assertThat(renewals.await(10, TimeUnit.SECONDS)).isTrue();
    client.close();
    thread.get().join();
  }

  @Test
  void resources_are_closed_in_reverse_order_even_if_one_fails() {
    var closed = new ArrayList<String>();
    var client =
        Client.does("write", op -> {})
            .closing(() -> closed.add("connection"))
            .closing(() -> {
              throw new IOException("the session is gone");
            });
    assertThatThrownBy(client::close).hasMessage("the session is gone");
    assertThat(closed).containsExactly("connection");
  }
}
