package dev.ordeal.systems.storage;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Runs the operations on each block of a disk array one at a time, in order of arrival. */
final class Turns {
  private final Map<String, Deque<Work>> waiting = new HashMap<>();

  /** An operation on a block, which runs the given callback when it has finished. */
  interface Work {
    void begin(Runnable over);
  }

  /** Starts an operation once all earlier operations on the same block have finished. */
  void add(String key, Work work) {
    Deque<Work> queue = waiting.computeIfAbsent(key, first -> new ArrayDeque<>());
    queue.add(work);
    if (queue.size() == 1) {
      work.begin(() -> next(key, queue));
    }
  }

  private void next(String key, Deque<Work> queue) {
    queue.remove();
    if (queue.isEmpty()) {
      waiting.remove(key);
    } else {
      queue.element().begin(() -> next(key, queue));
    }
  }
}
