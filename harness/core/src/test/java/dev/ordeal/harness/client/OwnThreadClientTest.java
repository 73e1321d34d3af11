package dev.ordeal.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class OwnThreadClientTest {
  private static final Op OPERATION = Op.invoke("ask");

  private static <T> T elsewhere(Callable<T> work) throws Exception {
    var task = new FutureTask<>(work);
    new Thread(task).start();
    return task.get();
  }

  @Test
  void all_calls_run_on_one_thread() throws Exception {
    try (var client = Client.onOwnThread(op -> op.ok(Thread.currentThread().threadId()))) {
      var first = client.invoke(OPERATION).value();
      assertThat(elsewhere(() -> client.invoke(OPERATION)).value()).isEqualTo(first);
      assertThat(first).isNotEqualTo(Thread.currentThread().threadId());
    }
  }

  @Test
  void an_exception_of_the_client_propagates_unchanged() {
    var refused = new IOException("refused");
    var client =
        Client.onOwnThread(op -> {
          throw refused;
        });
    assertThatThrownBy(() -> client.invoke(OPERATION)).isSameAs(refused);
  }

  @Test
  void an_operation_that_is_given_up_is_interrupted() throws Exception {
    var begun = new CountDownLatch(1);
    var interrupted = new CountDownLatch(1);
    var client =
        Client.onOwnThread(op -> {
          begun.countDown();
          try {
            return new CountDownLatch(1).await(1, TimeUnit.MINUTES) ? op.ok() : op;
          } catch (InterruptedException over) {
            interrupted.countDown();
            throw over;
          }
        });
    var caller = new Thread(new FutureTask<>(() -> client.invoke(OPERATION)));
    caller.start();
    begun.await();
    caller.interrupt();
    assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
  }
}
