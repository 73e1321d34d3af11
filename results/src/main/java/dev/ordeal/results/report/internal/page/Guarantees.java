package dev.ordeal.results.report.internal.page;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the guarantee that a checker verifies, in one sentence for the HTML report. */
final class Guarantees {
  private static final String IN_ORDER =
      "each operation takes effect atomically between its invocation and its response";
  private static final String WHOLE =
      "transactions appear to execute atomically, one after another";

  /** The prefixes of checker names that end in an isolation level. */
  private static final List<String> OF_LEVELS =
      List.of("list-append-", "multi-register-", "isolation-");

  /** The guarantees by prefix of the checker name. The first match is used. */
  private static final Map<String, String> ALL = new LinkedHashMap<>();

  static {
    ALL.put(
        "lock-fenced",
        "a lock has at most one holder at a time, and the guarded resource rejects former holders");
    ALL.put("lock-exclusive", "a lock has at most one holder at a time");
    for (String store : new String[] {"store-", "ring-"}) {
      ALL.put(
          store + "linearizable",
          "a read returns the latest write, and no acknowledged write is lost");
    }
    for (String kept : new String[] {"store-", "ring-", "set-", "log-", "counter-"}) {
      ALL.put(kept + "durable", "no acknowledged write is lost");
    }
    ALL.put("counter-exact", "the counter includes each acknowledged increment exactly once");
    ALL.put("actions", "every action has all of its effects or none, and the invariants hold");
    ALL.put("counter-bounds", "each read of the counter is within the bounds of its updates");
    ALL.put("bank-totals", "no money is created or lost");
    ALL.put("bank", "transfers are atomic, and no money is created or lost");
    ALL.put("list-append", WHOLE);
    ALL.put("multi-register", WHOLE);
    ALL.put("decisions", "all nodes report the same decision, and it never changes");
    ALL.put(
        "election-exclusive",
        "there is at most one leader at a time, and all nodes eventually agree on it");
    ALL.put(
        "election-terms", "no term has two leaders, and all nodes eventually agree on one leader");
    ALL.put(
        "detector-",
        "the failure detector suspects every crashed node, and eventually no live node");
    ALL.put("routes-", "every node reaches every other node over working links");
    ALL.put("offset-log-allowing-", "the logs have no anomalies other than the allowed ones");
    ALL.put("offset-log", "consumers receive each acknowledged record once, in order");
    ALL.put("set-linearizable", IN_ORDER);
    ALL.put("log-linearizable", IN_ORDER);
    ALL.put("linearizable-", IN_ORDER);
  }

  private Guarantees() {}

  private static String ofLevel(String checker, String level) {
    String alone = level.replace("-without-durability", "");
    boolean isDurable = alone.equals(level) && !checker.equals("isolation-");
    return "transactions satisfy the isolation level "
        + alone
        + (isDurable ? ", and no commit is lost" : "");
  }

  /** Returns the guarantee, or an empty string for an unknown checker. */
  static String of(String checker) {
    return OF_LEVELS.stream()
        .filter(checker::startsWith)
        .map(begin -> ofLevel(begin, checker.substring(begin.length())))
        .findFirst()
        .or(() ->
            ALL.entrySet().stream()
                .filter(one -> checker.startsWith(one.getKey()))
                .map(Map.Entry::getValue)
                .findFirst())
        .orElse("");
  }
}
