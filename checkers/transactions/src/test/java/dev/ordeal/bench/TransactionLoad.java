package dev.ordeal.bench;

import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.JepsenEdn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Generates histories of concurrent transactions, each of which takes effect atomically at one
 * instant between its invocation and its completion.
 */
final class TransactionLoad {
  private static final int CLIENTS = 20;
  private static final int KEYS = 50;
  private static final int WRITES_PER_KEY = 100;
  private static final int MOST_STEPS = 4;

  private record Event(long time, int client, boolean isEffect) {}

  private final SplittableRandom random;
  private final boolean isOfLists;
  private final HistoryBuilder history = History.builder();
  private final Map<Long, Object> state = new HashMap<>();

  /** The value of each key before its last write. */
  private final Map<Long, Object> before = new HashMap<>();

  private final Map<Integer, List<Object>> open = new HashMap<>();
  private final Map<Integer, List<Object>> results = new HashMap<>();
  private final boolean isLagging;
  private long written;

  private TransactionLoad(long seed, boolean isOfLists, boolean isLagging) {
    this.random = new SplittableRandom(seed);
    this.isOfLists = isOfLists;
    this.isLagging = isLagging;
  }

  /**
   * Returns a history of the given number of transactions, with the concurrent transactions of the
   * planted anomaly added in the middle.
   */
  static History of(long seed, int transactions, boolean isOfLists, Planted planted) {
    return new TransactionLoad(seed, isOfLists, false).run(transactions, planted);
  }

  /**
   * Returns a history of a store in which half of the reads miss the last write, so that nearly all
   * transactions contradict each other.
   */
  static History contradictory(long seed, int transactions, boolean isOfLists) {
    return new TransactionLoad(seed, isOfLists, true).run(transactions, Planted.NOTHING);
  }

  private History run(int transactions, Planted planted) {
    var events = new PriorityQueue<>(Comparator.comparingLong(Event::time));
    int begun = 0;
    for (int client = 0; client < CLIENTS; client++) {
      events.add(new Event(client, client, false));
    }
    while (!events.isEmpty()) {
      Event event = events.remove();
      int client = event.client();
      if (event.isEffect()) {
        results.put(client, happen(open.get(client)));
        events.add(new Event(event.time() + 1 + random.nextInt(900), client, false));
        continue;
      }
      List<Object> result = results.remove(client);
      if (result != null) {
        add(event.time(), client, Op.Type.OK, result);
      }
      if (begun < transactions) {
        begun++;
        if (begun == transactions / 2) {
          plant(event.time(), planted);
        }
        open.put(client, steps());
        add(event.time(), client, Op.Type.INVOKE, open.get(client));
        events.add(new Event(event.time() + 1 + random.nextInt(900), client, true));
      }
    }
    return history.build();
  }

  private void plant(long time, Planted planted) {
    var results = planted.transactions().stream().map(TransactionLoad::steps).toList();
    for (Op.Type type : List.of(Op.Type.INVOKE, Op.Type.OK)) {
      for (int i = 0; i < results.size(); i++) {
        add(time, CLIENTS + i, type, results.get(i));
      }
    }
  }

  private static List<Object> steps(String text) {
    Object steps = JepsenEdn.value(text.replace("[r", "[:r").replace("[w", "[:w"));
    return List.copyOf((List<?>) Objects.requireNonNull(steps));
  }

  private void add(long time, int client, Op.Type type, List<Object> steps) {
    history.add(new Op(Op.UNPLACED, time, client, type, "txn", steps, null));
  }

  private List<Object> steps() {
    var steps = new ArrayList<Object>();
    int count = 1 + random.nextInt(MOST_STEPS);
    for (int i = 0; i < count; i++) {
      long key = written / WRITES_PER_KEY + random.nextInt(KEYS);
      steps.add(
          random.nextBoolean()
              ? Arrays.asList("r", key, null)
              : List.of(isOfLists ? "append" : "w", key, ++written));
    }
    return steps;
  }

  private List<Object> happen(List<Object> steps) {
    var result = new ArrayList<Object>();
    for (Object one : steps) {
      var step = (List<?>) one;
      long key = (long) step.get(1);
      if (step.get(0).equals("r")) {
        boolean isLate = isLagging && random.nextBoolean();
        result.add(Arrays.asList("r", key, (isLate ? before : state).get(key)));
      } else {
        result.add(step);
        before.put(key, state.get(key));
        state.put(key, isOfLists ? longer(state.get(key), step.get(2)) : step.get(2));
      }
    }
    return result;
  }

  private static Object longer(Object list, Object element) {
    var longer = new ArrayList<Object>(list == null ? List.of() : (List<?>) list);
    longer.add(element);
    return longer;
  }
}
