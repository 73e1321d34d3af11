package dev.ordeal.agent;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Defines a copy of {@link Hook} in {@code java.lang}. The usual way, appending to the boot class
 * path, would turn off the node's class data sharing.
 */
final class Bridge {

  /** As long as the name of the template, so that a copy only needs its bytes replaced. */
  static final String NAME = "java/lang/OrdealHooks";

  private static final String TEMPLATE = "dev/ordeal/agent/Hook";

  private final Class<?> hooks;

  Bridge(Instrumentation instrumentation) throws IOException, IllegalAccessException {
    // This opens the packages only to the agent's own class loader.
    var agent = Set.of(Bridge.class.getModule());
    var opens = Map.of("java.lang", agent, "java.io", agent, "sun.nio.ch", agent);
    instrumentation.redefineModule(
        Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
    try (var template = Objects.requireNonNull(Bridge.class.getResourceAsStream("Hook.class"))) {
      byte[] copy =
          new String(template.readAllBytes(), StandardCharsets.ISO_8859_1)
              .replace(TEMPLATE, NAME)
              .getBytes(StandardCharsets.ISO_8859_1);
      hooks = MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup()).defineClass(copy);
    }
  }

  /** Sets a field of {@link Hook}. */
  void set(String field, Object handler) throws ReflectiveOperationException {
    hooks.getField(field).set(null, handler);
  }
}
