package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The model that {@code Model.of} returns for a key function. Its state holds all keys, so that it
 * is also correct when a history has to be checked as a whole.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class PerKeyModel<S> implements Model<Map<Object, S>> {
  private final Model<S> model;
  private final Function<Call, ? extends @Nullable Object> key;

  /** Creates a model that applies {@code model} to each key, and passes calls on unchanged. */
  public PerKeyModel(Model<S> model, Function<Call, ? extends @Nullable Object> key) {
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

  private Form validate(@Nullable Object input, Utterance said) {
    var call = new Call(said.process(), said.f(), input, false, null);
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
    return Optional.ofNullable(found instanceof Optional<?> some ? some.orElse(null) : found);
  }

  @Override
  public Step<Map<Object, S>> step(Map<Object, S> state, Call call) {
    Object found =
        key(call)
            .orElseThrow(
                () -> new IllegalArgumentException("the key function returned null for " + call));
    return Keyed.step(model, state, found, call);
  }
}
