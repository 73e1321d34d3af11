package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.callers.Callers;
import java.util.Map;
import java.util.Optional;

/**
 * A model that sees each indeterminate operation as a call of its client, although the history
 * gives it another process; see {@link Callers}. It omits the model's structure and {@code
 * isNeedless}, which may assume that a client ends with such an operation.
 */
public record ContinuedClients<S>(Model<S> model, Map<Integer, Integer> clients)
    implements Model<S> {
  /** Returns the model with which a history must be checked. */
  public static <S> Model<S> of(Model<S> model, History history) {
    Map<Integer, Integer> clients = model.isAnonymous() ? Map.of() : Callers.in(history);
    return clients.isEmpty() ? model : new ContinuedClients<>(model, clients);
  }

  Call own(Call call) {
    Integer client = clients.get(call.process());
    return client == null
        ? call
        : new Call(client, call.f(), call.input(), call.seen(), call.output());
  }

  @Override
  public S initial() {
    return model.initial();
  }

  @Override
  public String name() {
    return model.name();
  }

  @Override
  public boolean knows(String f) {
    return model.knows(f);
  }

  @Override
  public Vocabulary vocabulary() {
    return model.vocabulary();
  }

  @Override
  public Step<S> step(S state, Call call) {
    return model.step(state, own(call));
  }

  @Override
  public Optional<Object> key(Call call) {
    return model.key(own(call));
  }

  @Override
  public boolean isOverwrite(Call call) {
    return model.isOverwrite(own(call));
  }

  @Override
  public boolean isBlind(Call call) {
    return model.isBlind(own(call));
  }

  @Override
  public boolean isPure(Call call) {
    return model.isPure(own(call));
  }

  @Override
  public boolean isHopeless(S state, Call call) {
    return model.isHopeless(state, own(call));
  }

  @Override
  public boolean isHopelessWithoutOverwrite(S state, Call call) {
    return model.isHopelessWithoutOverwrite(state, own(call));
  }
}
