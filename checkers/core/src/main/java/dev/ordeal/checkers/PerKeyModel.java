package dev.ordeal.checkers;

import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The model that {@code Model.of} returns for a key function. Its state holds all keys, so that it
 * is also correct when a history has to be checked as a whole.
 */
final class PerKeyModel<S> implements Model<Map<Object, S>> {
  private final Model<S> model;
  private final Function<Call, ? extends @Nullable Object> key;

  /** Creates a model that applies {@code model} to each key, and passes calls on unchanged. */
  PerKeyModel(Model<S> model, Function<Call, ? extends @Nullable Object> key) {
    this.model = model;
    this.key = Objects.requireNonNull(key, "key must not be null");
  }

  @Override
  public String name() {
    return model.name();
  }

  @Override
  public Map<Object, S> initial() {
    return Map.of();
  }

  @Override
  public Vocabulary vocabulary() {
    return model.vocabulary().withInputs(new Shape("an input with a key", this::validate));
  }

  private Form validate(@Nullable Object input, Utterance operation) {
    var call = new Call(operation.process(), operation.f(), input, false, null);
    String problem;
    try {
      Optional<Object> found = key(call);
      if (found.isPresent() && found.equals(key(call))) {
        return Form.THIS;
      }
      problem = found.isEmpty() ? "returned null" : "returned unequal keys for the same call";
    } catch (RuntimeException thrown) {
      problem = "threw " + thrown;
    }
    return Form.unreadable("correct the input or the model's key function, which " + problem);
  }

  /** Hides the result, because a call must have the same key while it is in flight. */
  @Override
  public Optional<Object> key(Call call) {
    Object found = key.apply(new Call(call.process(), call.f(), call.input(), false, null));
    return Optional.ofNullable(
        widened(found instanceof Optional<?> some ? some.orElse(null) : found));
  }

  /** Makes a key with an Integer equal to the same key with a Long, as a history has it. */
  private static @Nullable Object widened(@Nullable Object key) {
    if (key instanceof List<?> parts) {
      return parts.stream().map(PerKeyModel::widened).toList();
    }
    return key instanceof Integer number ? (Object) number.longValue() : key;
  }

  /**
   * Rejects a key function under which no two functions share a key, although their inputs begin
   * alike. No read could then observe a write.
   */
  @Override
  public Optional<String> lackingIn(History history) {
    var functions = new HashMap<Optional<Object>, String>();
    var byFirstItem = new HashMap<@Nullable Object, Call>();
    String example = null;
    for (int at : history.invocations().filter(i -> history.process(i) != Op.NEMESIS).toArray()) {
      var call = new Call(history.process(at), history.f(at), history.value(at), false, null);
      if (history.outcome(at) == Op.Type.FAIL || !knows(call.f())) {
        continue;
      }
      if (!functions.computeIfAbsent(key(call), any -> call.f()).equals(call.f())) {
        return Optional.empty();
      }
      if (example == null && call.input() instanceof List<?> items && !items.isEmpty()) {
        Call other = byFirstItem.computeIfAbsent(items.get(0), any -> call);
        example = other.f().equals(call.f()) ? null : keyText(other) + " and " + keyText(call);
      }
    }
    String reason =
        "no two functions share a key, so none can observe another; the key function returned %s:"
            + " return only the part of the input that identifies the object";
    return Optional.ofNullable(example).map(reason::formatted);
  }

  private String keyText(Call call) {
    return key(call).orElse(null) + " for " + call.f();
  }

  @Override
  public Step<Map<Object, S>> step(Map<Object, S> state, Call call) {
    Object found =
        key(call)
            .orElseThrow(
                () -> new IllegalArgumentException("the key function returned null for " + call));
    S held = state.getOrDefault(found, model.initial());
    Step<S> step = model.step(held, call);
    if (step instanceof Illegal<S> illegal) {
      return new Illegal<>(illegal.name(), illegal.because());
    }
    S next = ((To<S>) step).state();
    if (next == held) {
      return Step.to(state);
    }
    // The copy is cheap, because a history is almost always checked one key at a time.
    var all = new HashMap<>(state);
    all.put(found, next);
    all.remove(found, model.initial());
    return Step.to(Collections.unmodifiableMap(all));
  }
}
