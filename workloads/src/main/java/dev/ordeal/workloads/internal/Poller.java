package dev.ordeal.workloads.internal;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The retry state of one client that polls a node in the final phase of a run. The state carries
 * over when the client's process is replaced after an indeterminate operation.
 *
 * @param read the read that it began last; -1 before the first
 * @param failures how many of its reads in a row have not succeeded
 * @param notBefore when it may begin the next read
 * @param owed the names of the operations that the client must still perform successfully. The list
 *     starts with one name, and each operation that fails is added, because liveness checkers
 *     expect a client that failed to keep trying
 */
record Poller(int read, int failures, long notBefore, List<String> owed) {
  private static final long FIRST_BACKOFF = Duration.ofMillis(5).toNanos();
  private static final int MOST_DOUBLINGS = 5;

  Poller beginning(int newRead) {
    return new Poller(newRead, failures, notBefore, owed);
  }

  Poller succeeded(String f) {
    var rest = owed.contains(f) ? owed.stream().filter(other -> !other.equals(f)).toList() : owed;
    return new Poller(read, 0, 0, rest);
  }

  Poller failed(String f, long now) {
    var more = new LinkedHashSet<>(owed);
    more.add(f);
    long backoff = FIRST_BACKOFF << Math.min(failures, MOST_DOUBLINGS);
    return new Poller(read, failures + 1, now + backoff, List.copyOf(more));
  }
}
