package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Model;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks up the built-in models by their {@link Model#name}. */
public final class Models {
  private static final Map<String, Model<?>> ALL =
      List.of(
              new Register(),
              new CasRegister(),
              CasRegister.ofKnossos(null),
              new RegisterStore(),
              Independent.casRegisters(),
              new KeyValueStore(),
              new TransactionStore(),
              new Bank(),
              new Mutex(),
              new OwnerAwareMutex(),
              new ReentrantMutex(),
              new FencedLock(),
              new FifoQueue(),
              new Stack(),
              new PriorityQueue(),
              new ElementSet(),
              new AppendLog(),
              new Counter(),
              new GrowOnlySet(),
              new UniqueIds())
          .stream()
          .collect(Collectors.toMap(Model::name, model -> model, (a, b) -> a, TreeMap::new));

  private Models() {}

  /** Returns the built-in model with the given name, or an empty optional if there is none. */
  public static Optional<Model<?>> named(String name) {
    return Optional.ofNullable(ALL.get(name));
  }

  /**
   * Returns a register model with the given initial value, which applies to each key if the history
   * has keys. The result is empty unless {@code name} denotes a register or a register store. A
   * plain register is modelled as a {@link CasRegister}, which behaves identically in the absence
   * of cas operations.
   */
  public static Optional<Model<?>> holding(String name, @Nullable Object initial) {
    return switch (name) {
      case "cas-register", "register", "register-store", "cas-register-store" ->
          Optional.of(CasRegister.holding(initial));
      case "knossos-cas-register" -> Optional.of(CasRegister.ofKnossos(initial));
      default -> Optional.empty();
    };
  }

  /** Returns the names of all built-in models in alphabetical order. */
  public static Set<String> names() {
    return Collections.unmodifiableSet(ALL.keySet());
  }
}
