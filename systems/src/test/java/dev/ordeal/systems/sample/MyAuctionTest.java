package dev.ordeal.systems.sample;

import static dev.ordeal.harness.generator.Generators.forEach;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.FinalPolls;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
@Tag("ci")
class MyAuctionTest {
  static final Model<Long> HIGHEST_BID =
      Model.of(
          "highest-bid",
          0L,
          (highest, call) ->
              switch (call.f()) {
                case "bid" -> Step.to(Math.max(highest, (Long) call.input()));
                case "read" ->
                    !call.seen() || highest.equals(call.output())
                        ? Step.to(highest)
                        : Step.illegal("lost-bid", highest + " was bid, not " + call.output());
                default -> Step.unknown(call);
              });

  static Client bidder(HttpSession http) {
    return Client.on("bid", op -> http.post("/bids").json(op.value()).complete(op))
        .on("read", op -> http.get("/bids").complete(op));
  }

  static final Workload AUCTION =
      new Workload(
          "auction",
          Http.within(ofSeconds(2)).connector(MyAuctionTest::bidder),
          mix(forEach(i -> Op.invoke("bid", i ^ 7)), invoke("read").repeat())
              .stagger(ofMillis(5))
              .limit(200),
          FinalPolls.of(Op.invoke("read")),
          "auction",
          Linearizable.of(HIGHEST_BID));

  @Test
  void loses_bids_that_come_at_once(Trial trial) throws IOException {
    try (var service = new MyService(true)) {
      var backend = RunningBackend.at(service.address());
      var run = trial.faults(Plan.calm()).workload(AUCTION).on(backend).time(ofSeconds(30)).run();
      run.assertAnomaly("lost-bid");
    }
  }
}
