package dev.ordeal.checkers.budget;

import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Small services that together speak the vocabulary of every checker. The failure detector and the
 * routes are buggy, because those get no other verdict without faults.
 */
enum Service {
  REGISTER(s -> s.flip() ? s.write() : call("read", null, s.held)),
  CAS(s -> s.flip() ? s.cas() : call("read", null, s.held)),
  KEYS(s -> s.keyed(s.random.nextInt(5))),
  TEXTS(State::text),
  COUNTER(s -> s.flip() ? s.count() : call("read", null, s.sum)),
  SET(s -> s.grow("add", "read")),
  LOG(s -> s.grow("append", "read")),
  OFFSET_LOG(State::offsetLog),
  EFFECTS(s -> s.grow("request", "effects")),
  MEMBERS(State::member),
  QUEUE(s -> s.container("enqueue", "dequeue", true)),
  STACK(s -> s.container("push", "pop", false)),
  HEAP(s -> s.container("insert", "poll", true)),
  MUTEX(s -> s.lock(false)),
  FENCED(s -> s.lock(true)),
  IDS(s -> call("generate", null, s.fresh())),
  REQUESTS(s -> call("request", null, null)),
  DECISIONS(State::decide),
  BANK(State::bank),
  REGISTER_TRANSACTIONS(s -> s.transaction("w")),
  LIST_TRANSACTIONS(s -> s.transaction("append")),
  ELECTION(s -> call("leader", null, Map.of("node", s.node(), "leader", "n1", "term", 1))),
  DETECTOR(s -> call("suspects", null, Map.of("node", s.node(), "suspects", List.of("n2")))),
  ROUTES(State::reach),
  ACTIONS(State::action);

  /** An operation as the service executed it. */
  record Call(String f, @Nullable Object input, @Nullable Object output, Op.Type outcome) {}

  private final Function<State, Call> next;

  Service(Function<State, Call> next) {
    this.next = next;
  }

  Call execute(State state, int client) {
    state.client = client;
    return next.apply(state);
  }

  /** Returns whether a client may be replaced; the holder of a lock may not. */
  boolean allowsIndeterminate() {
    return this != MUTEX && this != FENCED;
  }

  private static Call call(String f, @Nullable Object input, @Nullable Object output) {
    return new Call(f, input, output, Op.Type.OK);
  }

  /** The state of any of the services. */
  static final class State {
    private static final int KEYS = 40;
    private static final int NO_HOLDER = -1;

    private final SplittableRandom random;
    private final Map<Object, Object> store = new HashMap<>();
    private final List<Long> items = new ArrayList<>();
    private @Nullable Long held;
    private long sum;
    private long last;
    private int client;
    private int holder = NO_HOLDER;

    State(SplittableRandom random) {
      this.random = random;
    }

    private boolean flip() {
      return random.nextBoolean();
    }

    private long fresh() {
      return ++last;
    }

    private String node() {
      return "n" + (1 + client % 2);
    }

    private Call write() {
      held = fresh();
      return call("write", held, null);
    }

    private Call cas() {
      Long before = held;
      held = random.nextLong(5);
      return flip() ? call("write", held, null) : call("cas", Arrays.asList(before, held), null);
    }

    private Call keyed(long key) {
      if (flip()) {
        return call("read", Arrays.asList(key, null), Arrays.asList(key, store.get(key)));
      }
      store.put(key, fresh());
      return call("write", List.of(key, last), List.of(key, last));
    }

    private Call text() {
      String text = (String) store.getOrDefault("k", "");
      if (flip()) {
        return call("get", Map.of("key", "k"), Map.of("key", "k", "value", text));
      }
      String piece = "x" + random.nextInt(3);
      boolean isPut = random.nextInt(5) == 0;
      store.put("k", isPut ? piece : text + piece);
      return call(isPut ? "put" : "append", Map.of("key", "k", "value", piece), null);
    }

    private Call count() {
      long amount = random.nextLong(1, 1_000);
      sum += amount;
      return call("add", amount, null);
    }

    private Call grow(String add, String read) {
      if (random.nextInt(10 + items.size() / 20) == 0) {
        return call(read, null, List.copyOf(items));
      }
      items.add(fresh());
      return call(add, last, null);
    }

    private Call offsetLog() {
      if (flip()) {
        items.add(fresh());
        var sent = List.of("send", "k", List.of(items.size() - 1, last));
        return call("send", List.of(List.of("send", "k", last)), List.of(sent));
      }
      var records = new ArrayList<List<?>>();
      for (int at = (int) store.getOrDefault(client, 0); at < items.size(); at++) {
        records.add(List.of(at, items.get(at)));
      }
      store.put(client, items.size());
      return call("poll", List.of(List.of("poll")), List.of(List.of("poll", Map.of("k", records))));
    }

    private Call member() {
      Long element = random.nextLong(5);
      if (flip()) {
        return call("contains", element, store.containsKey(element));
      }
      return flip()
          ? call("add", element, store.put(element, true) == null)
          : call("remove", element, store.remove(element) != null);
    }

    private Call container(String put, String take, boolean isOldestFirst) {
      if (items.isEmpty() || flip()) {
        items.add(fresh());
        return call(put, last, null);
      }
      return call(take, null, items.remove(isOldestFirst ? 0 : items.size() - 1));
    }

    private Call lock(boolean isFenced) {
      if (holder == NO_HOLDER) {
        holder = client;
        return call("acquire", null, isFenced ? Map.of("token", fresh()) : null);
      }
      if (holder != client) {
        return new Call("acquire", null, null, Op.Type.FAIL);
      }
      holder = NO_HOLDER;
      return call("release", isFenced ? Map.of("token", last) : null, null);
    }

    private Call decide() {
      long key = last / 5;
      Object decided = store.computeIfAbsent(key, any -> last + 1);
      return call("decide", List.of(key, fresh()), List.of(key, decided));
    }

    private Call bank() {
      if (store.isEmpty()) {
        List.of("a", "b", "c").forEach(account -> store.put(account, 1_000_000L));
        return call("open", Map.copyOf(store), null);
      }
      if (flip()) {
        return call("read", null, Map.copyOf(store));
      }
      String from = flip() ? "a" : "b";
      long amount = random.nextLong(1, 6);
      store.put(from, (Long) store.get(from) - amount);
      store.put("c", (Long) store.get("c") + amount);
      return call("transfer", Map.of("from", from, "to", "c", "amount", amount), null);
    }

    private Call transaction(String write) {
      var request = new ArrayList<List<?>>();
      var response = new ArrayList<List<?>>();
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        long key = random.nextInt(KEYS);
        boolean isRead = flip();
        request.add(Arrays.asList(isRead ? "r" : write, key, isRead ? null : (Object) fresh()));
        response.add(Arrays.asList(isRead ? "r" : write, key, isRead ? store.get(key) : last));
        if (!isRead && write.equals("w")) {
          store.put(key, last);
        } else if (!isRead) {
          var list = new ArrayList<Object>((List<?>) store.getOrDefault(key, List.of()));
          list.add(last);
          store.put(key, Collections.unmodifiableList(list));
        }
      }
      return call("txn", request, response);
    }

    private Call reach() {
      String to = "n" + (2 - client % 2);
      var way = List.of(node(), to, node(), to);
      return call("reach", Map.of("to", to), Map.of("from", node(), "to", to, "way", way));
    }

    private Call action() {
      Call call = grow("order", "observe:orders");
      return call.input() == null
          ? call(call.f(), Map.of("rule", "exactly-once", "of", "order"), call.output())
          : call;
    }
  }
}
