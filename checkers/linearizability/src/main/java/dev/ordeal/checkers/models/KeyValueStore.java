package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.models.internal.StringEntries;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A model of a key-value store of strings. {@code put} sets a key's value, {@code append} appends
 * to it, and {@code get} returns it. A key that was never written holds the empty string.
 *
 * <p>The input of all three operations and the result of a get have the form {@code {key value}} or
 * {@code [key value]}. The value in a get's input is ignored. The state maps each key to its value,
 * omitting empty ones.
 */
public final class KeyValueStore extends StandardModel<Map<Object, Text>> {
  private static final Vocabulary WORDS =
      Vocabulary.of(
          "key-value-store",
          new Word("get", StringShapes.KEY, StringShapes.FOUND),
          new Word("put", StringShapes.ENTRY, Shapes.DONE),
          new Word("append", StringShapes.ENTRY, Shapes.DONE));

  /** Creates a model of a store that is initially empty. */
  public KeyValueStore() {
    super(WORDS, new Structure.Register(""));
  }

  @Override
  public Map<Object, Text> initial() {
    return Map.of();
  }

  @Override
  public Optional<Object> key(Call call) {
    return Optional.ofNullable(StringEntries.key(call.input()));
  }

  /** Returns the role of a get or a put. A key without appends is a register. */
  @Override
  public Role role(Call call) {
    if (call.f().equals("put")
        && key(call).isPresent()
        && StringEntries.value(call.input()) instanceof String value) {
      return new Role.Write(value);
    }
    return isPure(call) && key(call).isPresent()
        ? new Role.Read(Objects.requireNonNullElse(StringEntries.value(call.output()), ""))
        : Role.OTHER;
  }

  @Override
  public boolean isOverwrite(Call call) {
    return call.f().equals("put") && isBlind(call);
  }

  @Override
  public boolean isBlind(Call call) {
    return (call.f().equals("put") || call.f().equals("append"))
        && StringEntries.key(call.input()) != null
        && StringEntries.value(call.input()) instanceof String;
  }

  @Override
  public boolean isPure(Call call) {
    return call.f().equals("get");
  }

  /**
   * Returns whether the call is a {@code get} whose result the store can return only after a
   * further {@code put}. Appends alone cannot produce a result that does not start with the key's
   * current value.
   */
  @Override
  public boolean isHopelessWithoutOverwrite(Map<Object, Text> state, Call call) {
    Object key = StringEntries.key(call.input());
    return call.f().equals("get")
        && key != null
        && StringEntries.value(call.output()) instanceof String result
        && !state.getOrDefault(key, Text.EMPTY).begins(result);
  }

  @Override
  public Step<Map<Object, Text>> step(Map<Object, Text> state, Call call) {
    Object key = StringEntries.key(call.input());
    if (key == null) {
      return Step.illegal("the input of a " + call.f() + " has no key: " + call.input());
    }
    Text held = state.getOrDefault(key, Text.EMPTY);
    return switch (call.f()) {
      case "get" -> get(state, key, held, call);
      case "put" -> set(state, key, Text.EMPTY, call);
      case "append" -> set(state, key, held, call);
      default -> Step.illegal("a key-value store does not support " + call.f());
    };
  }

  private static Step<Map<Object, Text>> get(
      Map<Object, Text> state, Object key, Text held, Call call) {
    Object result = StringEntries.value(call.output());
    if (!call.seen() || result == null && held.isEmpty()) {
      return Step.to(state);
    }
    if (result instanceof String string && held.is(string)) {
      return Step.to(state);
    }
    return Step.illegal(
        "stale-read",
        "\"" + result + "\" is read from " + key + " while it holds \"" + held + "\"");
  }

  private static Step<Map<Object, Text>> set(
      Map<Object, Text> state, Object key, Text before, Call call) {
    if (!(StringEntries.value(call.input()) instanceof String value)) {
      return Step.illegal(
          "the value of a " + call.f() + " must be a string, but the input was " + call.input());
    }
    Text after = before.with(value);
    return Step.to(Keyed.with(state, key, after.isEmpty() ? null : after));
  }
}
