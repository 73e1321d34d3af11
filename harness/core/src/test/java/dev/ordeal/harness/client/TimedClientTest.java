package dev.ordeal.harness.client;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.Op;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the timeout that {@link Outcomes} imposes on clients whose libraries can block forever. */
@Timeout(20)
@Tag("ci")
class TimedClientTest {
  private static final Op WRITE = Op.invoke("write", 1).withProcess(0);
  private static final Op READ = Op.invoke("read").withProcess(0);
  private static final Outcomes SHORT = Outcomes.standard().reads("read").within(ofSeconds(1));

  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

  /** Waits until it is interrupted. */
  private Object hang() throws InterruptedException {
    try {
      new CountDownLatch(1).await();
      return "never";
    } catch (InterruptedException over) {
      events.add("interrupted");
      throw over;
    }
  }

  @Test
  void a_hanging_operation_is_indeterminate_unless_it_is_a_read() throws Exception {
    var client = SHORT.connector(node -> op -> op.ok(hang())).connect(new Somewhere());
    var why = "TimeoutException: no response within 1.0 s";
    assertThat(client.invoke(WRITE)).isEqualTo(WRITE.info(why));
    assertThat(client.invoke(READ)).isEqualTo(READ.fail(why));
    assertThat(events.take()).isEqualTo("interrupted");
  }

  @Test
  void a_hanging_client_is_closed_and_replaced() throws Exception {
    Client.Connector connector =
        node ->
            Client.on("write", op -> op.ok(hang()))
                .on("read", op -> op.ok(7L))
                .closing(() -> events.add("closed"));
    var client = SHORT.connector(connector).connect(new Somewhere());
    client.invoke(WRITE);
    assertThat(events.take() + " " + events.take()).contains("interrupted").contains("closed");
    assertThat(client.invoke(READ)).isEqualTo(READ.ok(7L));
    client.close();
    assertThat(events.take()).isEqualTo("closed");
  }

  /** A read from a socket ignores interrupts, and a lock's client is kept for its releases. */
  @Test
  void releases_do_not_each_wait_behind_a_call_that_ignores_its_interrupt() throws Exception {
    var response = new CompletableFuture<Op>();
    var client = SHORT.connector(node -> op -> response.join()).connect(new Somewhere());
    Op release = Op.invoke("release");
    try {
      client.invoke(Op.invoke("acquire"));
      client.invoke(release);
      assertThat(client.invoke(release).error()).asString().contains("an earlier operation");
    } finally {
      response.complete(release.ok());
    }
  }

  @Test
  void a_connector_that_hangs_is_given_up_and_what_it_opens_later_closed() throws Exception {
    var late = new CountDownLatch(1);
    Client.Connector connector =
        node -> {
          while (late.getCount() > 0) {
            try {
              late.await();
            } catch (InterruptedException ignored) {
              events.add("ignored");
            }
          }
          return Client.does("write", op -> {}).closing(() -> events.add("closed"));
        };
    assertThatThrownBy(() -> SHORT.connector(connector).connect(new Somewhere()))
        .isInstanceOf(TimeoutException.class);
    assertThat(events.take()).isEqualTo("ignored");
    late.countDown();
    String event = events.take();
    while (event.equals("ignored")) {
      event = events.take();
    }
    assertThat(event).isEqualTo("closed");
  }

  @Test
  void a_hanging_close_does_not_block_the_caller() throws Exception {
    Client.Connector connector = node -> Client.does("write", op -> {}).closing(this::hang);
    var client = SHORT.connector(connector).connect(new Somewhere());
    assertThat(client.invoke(WRITE)).isEqualTo(WRITE.ok());
    assertThatThrownBy(client::close).hasMessageContaining("no response within 1.0 s");
    assertThat(events.take()).isEqualTo("interrupted");
  }

  @Test
  void an_async_client_stays_async() throws Exception {
    AsyncClient quick = op -> CompletableFuture.completedStage(op.ok());
    var client = SHORT.within(ofMinutes(1)).connector(node -> quick).connect(new Somewhere());
    assertThat(client).isInstanceOf(AsyncClient.class);
  }
}
