import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Shows that the trial of {@link AuctionTest} can fail, by switching the bug on. */
@ExtendWith(OrdealExtension.class)
class ForgetfulAuctionTest {
  @Test
  void loses_bids(Trial trial) {
    trial
        .on(Stack.of(AuctionTest.SERVER.environment("FORGETFUL", "true")))
        .workload(AuctionTest.AUCTION)
        .allExperiments()
        .quick()
        .run()
        .assertAnomaly(Set.of("lost-bid", "duplicate-receipt"));
  }
}
