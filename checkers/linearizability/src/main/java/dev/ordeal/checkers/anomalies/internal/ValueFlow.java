package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.models.ElementSet;
import dev.ordeal.checkers.models.KeyValueStore;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines which values each call of a model writes, and which values it reads, so that a value
 * in an anomaly can be traced to its origin.
 *
 * @param model classifies each call as a read, a write and so on; a call that it does not classify
 *     is identified by its function name
 * @param isTimed whether operations are ordered by real time; if not, only the order within each
 *     process counts
 * @param <S> the state of the model
 */
record ValueFlow<S>(Model<S> model, boolean isTimed) {

  /** A value in an object. The key is null if there is only one object. */
  record Item(@Nullable Object key, @Nullable Object value) {}

  /** Returns the call that is invoked at a position, without its result. */
  static Call begun(History history, int invocation) {
    return new Call(
        history.process(invocation), history.f(invocation), history.value(invocation), false, null);
  }

  /** Returns the call that is invoked at a position, with its result. */
  static Call ended(History history, int invocation) {
    Object result = history.value(history.partner(invocation));
    return new Call(
        history.process(invocation),
        history.f(invocation),
        history.value(invocation),
        true,
        result);
  }

  /** Returns whether a client invokes a function of the model at this position. */
  boolean isKnown(History history, int at) {
    return history.type(at) == Type.INVOKE
        && history.process(at) >= 0
        && model.knows(history.f(at));
  }

  /** Returns the value that a call writes if it takes effect, or an empty list. */
  List<Item> brought(Call call) {
    if (model instanceof KeyValueStore) {
      return StringPieces.written(call);
    }
    Role role = model.role(call);
    if (role instanceof Role.Write write) {
      return one(call, write.value());
    }
    if (role instanceof Role.Put put) {
      return one(call, put.value());
    }
    if (role instanceof Role.TokenWrite write) {
      return one(call, Arrays.asList(write.token(), write.value()));
    }

    if (isOfSet(call)) {
      return call.f().equals("add") ? one(call, call.input()) : List.of();
    }
    List<?> change = change(call);
    return change == null ? List.of() : one(call, change.get(1));
  }

  /** Returns the values in a result that the initial state does not explain, including repeats. */
  List<Item> shown(Call call) {
    Role role = model.role(call);
    if (model.structure() instanceof Structure.Counter
        || model.step(model.initial(), call) instanceof To) {
      return List.of();
    }
    if (role instanceof Role.Read read) {
      return isList() ? elements(call, read.value()) : one(call, read.value());
    }
    if (role instanceof Role.Take take) {
      return one(call, take.value());
    }
    if (role instanceof Role.TokenRead read) {
      return one(call, Arrays.asList(read.token(), read.value()));
    }
    if (isOfSet(call)) {
      boolean isThere = Boolean.valueOf(!call.f().equals("add")).equals(call.output());
      return isThere ? one(call, call.input()) : List.of();
    }
    // A model that does not classify its calls has writes that cannot be recognised as sources.
    List<?> change = role instanceof Role.CompareAndSet ? change(call) : null;
    return change == null || Boolean.FALSE.equals(call.output())
        ? List.of()
        : one(call, change.get(0));
  }

  /** Returns whether a read returns a list of all elements. */
  boolean isList() {
    return model.structure() instanceof Structure.Log || isGrowOnlySet();
  }

  /** Returns whether a read contains each element at most once, however often it was added. */
  boolean isGrowOnlySet() {
    return model.structure() instanceof Structure.GrowOnlySet;
  }

  /** Returns whether a call removes the value that it returns. */
  boolean isTake(Call call) {
    return model.role(call) instanceof Role.Take;
  }

  private boolean isOfSet(Call call) {
    return model instanceof ElementSet && model.knows(call.f());
  }

  private List<Item> one(Call call, @Nullable Object value) {
    return List.of(new Item(model.key(call).orElse(null), value));
  }

  private List<Item> elements(Call call, @Nullable Object result) {
    return result instanceof List<?> all
        ? all.stream().flatMap(element -> one(call, element).stream()).toList()
        : List.of();
  }

  /** Returns whether a call is a successful compare-and-set. */
  boolean isChange(Call call) {
    return change(call) != null && !Boolean.FALSE.equals(call.output());
  }

  /** Returns the {@code [from to]} of a keyed or unkeyed compare-and-set, or null. */
  private @Nullable List<?> change(Call call) {
    if (!call.f().equals("cas") || !(call.input() instanceof List<?> input) || input.size() != 2) {
      return null;
    }
    Object change = model.key(call).isPresent() ? input.get(1) : input;
    return change instanceof List<?> pair && pair.size() == 2 ? pair : null;
  }
}
