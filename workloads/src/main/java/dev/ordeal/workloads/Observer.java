package dev.ordeal.workloads;

import dev.ordeal.harness.cluster.Node;
import java.io.Serializable;
import java.util.Collection;

/**
 * Reads the state of the system for {@link Actions}, bypassing the faults. The observer of an
 * effect returns one id for each occurrence of the effect, as numbers or strings. The observer of
 * an invariant returns the items that violate it. Other observers return rows, each of which is a
 * scalar, or a {@code List} if it has several columns.
 *
 * <p>An observer that throws or times out proves nothing, and is called again later. It is never
 * serialized: {@code Serializable} only reveals the name of a method reference for the report.
 *
 * <p>Observations are in the history as {@code observe:NAME}, so a stored run can be checked again.
 * They do not count as availability, as recovery or as evidence that a fault was tested, and they
 * fire no triggers. Passwords in an observer's errors are redacted.
 *
 * <p>Beside an application in the test's JVM, an observer's consumer on a background thread looks
 * like traffic that bypasses the links.
 */
@FunctionalInterface
public interface Observer extends Serializable {
  /**
   * Returns the current ids or offending items.
   *
   * @param node any node that clients use; {@link Node#direct} gives the address of any service
   */
  Collection<?> observe(Node node) throws Exception;

  /**
   * Returns the name for reports. The default is the name of the method if this is a method
   * reference, and otherwise empty.
   */
  default String name() {
    return MethodNames.of(this);
  }

  /** Returns an observer that has the given name in reports. */
  static Observer named(String name, Observer observer) {
    return new Effect.Named(name, observer);
  }

  /** An observer that needs no address, such as {@code stub::charges}. */
  @FunctionalInterface
  interface Local extends Observer {
    /** Returns the current ids or offending items. */
    Collection<?> get() throws Exception;

    @Override
    default Collection<?> observe(Node node) throws Exception {
      return get();
    }
  }
}
