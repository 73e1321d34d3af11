package dev.ordeal.systems.sample;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that the correct service passes the auction workload of {@link MyAuctionTest}. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class CorrectAuctionTest {

  @Test
  void keeps_bids_that_come_at_once(Trial trial) throws IOException {
    try (var service = new MyService(false)) {
      var backend = RunningBackend.at(service.address());
      trial
          .faults(Plan.calm())
          .workload(MyAuctionTest.AUCTION)
          .on(backend)
          .time(ofSeconds(30))
          .run()
          .assertValid();
    }
  }
}
