package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.models.internal.TransactionShapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A model of a store with atomic transactions. {@code txn [[f k v] ...]} executes its steps in
 * order. The step {@code [r k nil]} returns the value of key k, {@code [w k v]} writes it, {@code
 * [append k v]} appends to a list, and {@code [add k n]} adds to a number that must not become
 * negative. A key that was never written holds nil, which counts as 0 and may be read as nil or as
 * an empty list.
 *
 * <p>Linearizability with respect to this model is strict serializability. The state maps each key
 * to its value, omitting nil values.
 */
public final class TransactionStore extends StandardModel<Map<Object, Object>> {
  private static final Vocabulary WORDS =
      Vocabulary.of("transaction-store", TransactionShapes.word("r", "w", "append", "add"));

  private static final int STEP_LENGTH = 3;

  /** Creates a model of a store that is initially empty. */
  public TransactionStore() {
    super(WORDS, new Structure.None());
  }

  @Override
  public Map<Object, Object> initial() {
    return Map.of();
  }

  @Override
  public boolean isPure(Call call) {
    return call.input() instanceof List<?> steps
        && steps.stream().allMatch(step -> step instanceof List<?> l && "r".equals(l.get(0)));
  }

  @Override
  public Step<Map<Object, Object>> step(Map<Object, Object> held, Call call) {
    if (!(call.input() instanceof List<?> requested)) {
      return Step.illegal("a transaction must be a list of [f key value], but was " + call.input());
    }
    if (call.seen() && !(call.output() instanceof List<?> all && all.size() == requested.size())) {
      return Step.illegal(
          "the result does not match the steps of the transaction: " + call.output());
    }
    HashTrieMap<Object> before = HashTrieMap.of(held);
    var next = new Draft(before);
    for (int i = 0; i < requested.size(); i++) {
      Object result = call.output() instanceof List<?> all ? all.get(i) : null;
      String wrong = wrong(next, requested.get(i), call.seen(), result);
      if (wrong != null) {
        return Step.illegal(wrong);
      }
    }
    return Step.to(next.store.equals(before) ? held : next.store);
  }

  /** The store as modified by the steps of a transaction so far. */
  private static final class Draft {
    HashTrieMap<Object> store;

    Draft(HashTrieMap<Object> store) {
      this.store = store;
    }

    @Nullable Object get(Object key) {
      return store.get(key);
    }

    void put(Object key, @Nullable Object value) {
      store = store.with(key, value);
    }
  }

  /** Executes one step. Returns why it is illegal, or null if it is legal. */
  private static @Nullable String wrong(
      Draft store, @Nullable Object step, boolean seen, @Nullable Object result) {
    if (!(step instanceof List<?> parts) || parts.size() != STEP_LENGTH || parts.get(1) == null) {
      return "a step must be [f key value], but was " + step;
    }
    Object key = Objects.requireNonNull(parts.get(1));
    Object value = parts.get(2);
    Object held = store.get(key);
    return switch (String.valueOf(parts.get(0))) {
      case "r" -> seen ? misread(key, held, result) : null;
      case "w" -> put(store, key, value);
      case "append" -> append(store, key, held, value);
      case "add" -> add(store, key, held, value);
      default -> "a transaction does not support the step " + parts.get(0);
    };
  }

  private static @Nullable String misread(
      Object key, @Nullable Object held, @Nullable Object result) {
    if (!(result instanceof List<?> parts)
        || parts.size() != STEP_LENGTH
        || !key.equals(parts.get(1))) {
      return "a read of key " + key + " returns " + result;
    }
    boolean isEmptyList = held == null && List.of().equals(parts.get(2));
    return isEmptyList || Objects.equals(held, parts.get(2))
        ? null
        : "a read returns %s for key %s, but the key holds %s".formatted(parts.get(2), key, held);
  }

  private static @Nullable String put(Draft store, Object key, @Nullable Object value) {
    store.put(key, value);
    return null;
  }

  private static @Nullable String append(
      Draft store, Object key, @Nullable Object held, @Nullable Object value) {
    if (held != null && !(held instanceof List<?>)) {
      return "cannot append to key " + key + ", which does not hold a list: " + held;
    }
    store.put(key, GrownList.of(held instanceof List<?> list ? list : List.of(), value));
    return null;
  }

  private static @Nullable String add(
      Draft store, Object key, @Nullable Object held, @Nullable Object value) {
    if (!(value instanceof Long more) || held != null && !(held instanceof Long)) {
      return value + " cannot be added to key " + key + ", which holds " + held;
    }
    long sum = more + (held instanceof Long number ? number : 0L);
    if (sum < 0) {
      return "an add would make the value of key %s negative (%d)".formatted(key, sum);
    }
    store.put(key, sum);
    return null;
  }
}
