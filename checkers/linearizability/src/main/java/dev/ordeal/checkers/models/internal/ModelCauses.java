package dev.ordeal.checkers.models.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.history.History;
import java.util.Optional;
import java.util.ServiceLoader;

/** A service that explains the violations of one model better than the general diagnosis can. */
public interface ModelCauses {
  /** Returns the service for a model, if there is one. */
  static Optional<ModelCauses> of(Model<?> model) {
    return ServiceLoader.load(ModelCauses.class, ModelCauses.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .filter(causes -> causes.explains(model))
        .findFirst();
  }

  /** Returns whether this service knows a model. */
  boolean explains(Model<?> model);

  /** Returns the cause of the violation in a history, with a witness, if it can be found. */
  Optional<Anomaly> in(History history);
}
