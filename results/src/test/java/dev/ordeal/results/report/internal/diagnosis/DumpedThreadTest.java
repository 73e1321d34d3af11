package dev.ordeal.results.report.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DumpedThreadTest {
  @Test
  void a_thread_waits_in_the_application_and_not_in_its_proxy() {
    var frames =
        List.of(
            "org.postgresql.core.PGStream.receiveChar(PGStream.java:477)",
            "orders.$Proxy145.save(Unknown Source)",
            "orders.OrderController.place(OrderController.java:25)");

    assertThat(new DumpedThread("exec-2", "RUNNABLE", frames).place())
        .isEqualTo("RUNNABLE at OrderController.place(OrderController.java:25) in $Proxy145.save");
  }
}
