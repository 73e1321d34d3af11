import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.FinalPolls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class AuctionTest {
  static final Service SERVER =
      Service.java("auction", AuctionServer.class).arguments("${host}", "${port}").readyAt("/bids");

  static final Generator LOAD =
      Generators.any(
          Generators.fromSeed(random -> Op.invoke("bid", random.nextLong(1_000_000))).rate(20),
          Generators.invoke("read").repeat().rate(20));

  static final Model<Long> HIGHEST_BID = Model.of("highest-bid", 0L, AuctionTest::step);

  static final Checker CHECKER =
      Checker.compose("bids", Linearizable.of(HIGHEST_BID), "receipts", AuctionTest::receipts);

  static final Workload AUCTION =
      new Workload(
          "auction",
          Http.within(ofSeconds(2)).connector(AuctionTest::client),
          LOAD,
          FinalPolls.of(Op.invoke("read")),
          "auction",
          CHECKER);

  static Client client(HttpSession http) {
    return Client.on("bid", op -> op.ok(http.post("/bids/" + op.value()).send().value()))
        .on("read", op -> op.ok(http.get("/bids").send().value()));
  }

  /** The model: what each call does if the calls run one at a time. */
  static Step<Long> step(Long highest, Model.Call call) {
    return switch (call.f()) {
      case "bid" -> {
        long amount = (Long) call.input();
        yield !call.seen() || field(call.output(), "leads").equals(amount > highest)
            ? Step.to(Math.max(highest, amount))
            : Step.illegal("lost-bid", "the highest bid was " + highest);
      }
      case "read" ->
          !call.seen() || highest.equals(call.output())
              ? Step.to(highest)
              : Step.illegal("lost-bid", "the highest bid was " + highest);
      default -> Step.unknown(call);
    };
  }

  /** The checker: no receipt is issued twice. */
  static Verdict receipts(History history) {
    var issued = new HashMap<Object, Op>();
    for (Op bid : history.oks("bid").toList()) {
      Object receipt = field(bid.value(), "receipt");
      Op earlier = issued.putIfAbsent(receipt, bid);
      if (earlier != null) {
        String because = "two bids got receipt " + receipt;
        return Verdict.of(List.of(Anomaly.of("duplicate-receipt", because, earlier, bid)));
      }
    }
    return Verdict.valid();
  }

  static Object field(Object json, String name) {
    return ((Map<?, ?>) json).get(name);
  }

  @TestFactory
  Stream<DynamicTest> no_bid_is_lost(Trial trial) {
    return Experiments.of(trial.on(Stack.of(SERVER)).workload(AUCTION).quick());
  }
}
