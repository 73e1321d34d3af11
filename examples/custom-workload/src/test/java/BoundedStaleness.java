import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;

/** A read may miss a bid only if the bid was acknowledged at most {@code bound} before it began. */
record BoundedStaleness(Duration bound) implements Checker {
  @Override
  public Verdict check(History history) {
    List<Op> bids = history.oks("bid").toList();
    boolean compared = false;
    for (Op read : history.oks("read").toList()) {
      Op began = history.invocation(read);
      for (Op bid : bids) {
        if (bid.time() + bound.toNanos() < began.time()) {
          compared = true;
          Op sent = history.invocation(bid);
          if ((Long) read.value() < (Long) sent.value()) {
            String because =
                "a read returned " + read.value() + " long after the bid " + sent.value();
            return Verdict.of(List.of(Anomaly.of("expired-read", because, sent, bid, began, read)));
          }
        }
      }
    }
    return compared ? Verdict.valid() : Verdict.unknown("no read began long enough after a bid");
  }
}
