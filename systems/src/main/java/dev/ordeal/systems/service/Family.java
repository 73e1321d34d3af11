package dev.ordeal.systems.service;

import dev.ordeal.systems.port.NodeProgram;
import java.util.List;
import java.util.function.Supplier;

/** A group of example systems that solve the same problem. Some of them have deliberate bugs. */
public interface Family {

  /** Returns the names of the systems in this family. */
  List<String> names();

  /**
   * Returns a factory that creates the {@code NodeProgram} of the named example system. Each call
   * of the factory returns a new instance, for one start of a node.
   *
   * @param name one of {@link #names}
   * @param options all given options, from which the family reads those that it supports
   * @throws IllegalArgumentException if an option has an invalid value
   */
  Supplier<NodeProgram> programs(String name, Options options);
}
