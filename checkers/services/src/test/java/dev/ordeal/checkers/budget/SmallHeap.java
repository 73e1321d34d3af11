package dev.ordeal.checkers.budget;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;

/** Runs searches that cannot finish in a small heap, and prints the reasons of their verdicts. */
final class SmallHeap {
  private SmallHeap() {}

  public static void main(String[] arguments) {
    print(Linearizable.of(new Counter()).bySearchAlone(), unreachableSum());
    print(
        IsolationCheckers.any(Isolation.SERIALIZABLE),
        Scenario.CLIENT_AFTER_CLIENT.of(Service.REGISTER_TRANSACTIONS, 3_000));
  }

  private static void print(Checker checker, History history) {
    var never = Deadline.of(Duration.ofHours(1), () -> false);
    System.out.println(never.judge(checker, history).reason());
  }

  /** Even amounts never add up to an odd sum, but a search has to try every subset of them. */
  private static History unreachableSum() {
    var history = History.builder();
    for (int process = 1; process <= 40; process++) {
      history.add(Op.invoke("add", 1L << process).withProcess(process));
    }
    Op read = Op.invoke("read").withProcess(0);
    return history.add(read).add(read.ok((1L << 41) - 3)).build();
  }
}
