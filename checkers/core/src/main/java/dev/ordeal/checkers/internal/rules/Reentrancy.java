package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;

/** Tells whether a violation of a lock is due to a holder that acquires it again. */
final class Reentrancy {
  private static final String NOTE =
      "A process acquires the lock while it holds it, and there is no other violation. If the lock"
          + " is reentrant, check it with --model reentrant-mutex.";

  private Reentrancy() {}

  /** Returns a note if a history is valid without its nested acquires and their releases. */
  static List<String> notes(History history, Checker checker) {
    var vocabulary = checker.vocabulary();
    if (!vocabulary.functions().contains("acquire")) {
      return List.of();
    }
    var depths = new HashMap<Integer, Integer>();
    var nested = new BitSet();
    for (int at = 0; at < history.size(); at++) {
      String f = vocabulary.renamed().getOrDefault(history.f(at), history.f(at));
      int change = f.equals("acquire") ? 1 : f.equals("release") ? -1 : 0;
      if (history.type(at) == Op.Type.OK && change != 0) {
        int before = depths.getOrDefault(history.process(at), 0);
        depths.put(history.process(at), Math.max(0, before + change));
        nested.set(history.partner(at), Math.max(before, before + change) > 1);
      }
    }
    return !nested.isEmpty()
            && checker.check(history.filter(op -> !nested.get(op.index()))).validity()
                == Verdict.Validity.VALID
        ? List.of(NOTE)
        : List.of();
  }
}
