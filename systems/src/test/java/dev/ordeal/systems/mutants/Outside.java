package dev.ordeal.systems.mutants;

import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.port.Storage;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A parent class loader that hides the classes of the reference systems, so that each mutant loads
 * its own copies. The types through which a node communicates with its host remain shared.
 */
final class Outside extends ClassLoader {
  private static final String SYSTEMS = "dev.ordeal.systems.";
  private static final Set<String> SHARED =
      Stream.of(Host.class, Message.class, NodeProgram.class, Storage.class)
          .map(Class::getName)
          .collect(Collectors.toSet());

  Outside() {
    super(Outside.class.getClassLoader());
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(SYSTEMS) && !SHARED.contains(name)) {
      throw new ClassNotFoundException(name);
    }
    return super.loadClass(name, resolve);
  }
}
