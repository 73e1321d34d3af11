package dev.ordeal.checkers.length;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;

/**
 * Checks a history in which one client alternately writes and reads a register. The argument is the
 * number of operations. {@link LongHistoriesIT} runs this class in a separate JVM.
 */
final class ManyOperations {
  private ManyOperations() {}

  /** Prints the verdict and the number of ops in the history. */
  public static void main(String[] operations) {
    History history = history(Long.parseLong(operations[0]) / 2);
    Verdict verdict = Linearizable.of(new Register()).check(history);
    System.out.println(verdict.validity() + " of " + history.size() + " ops");
  }

  private static History history(long times) {
    var builder = History.builder();
    Op write = Op.invoke("write").withProcess(0);
    Op read = Op.invoke("read").withProcess(0);
    for (long value = 0; value < times; value++) {
      Op begun = write.withValue(value).withTime(4 * value);
      builder.add(begun).add(begun.ok(value).withTime(4 * value + 1));
      builder.add(read.withTime(4 * value + 2)).add(read.ok(value).withTime(4 * value + 3));
    }
    return builder.build();
  }
}
