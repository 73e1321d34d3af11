package dev.ordeal.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * One version of Ordeal's libraries.
 *
 * @param byName the class files, by names such as {@code dev/ordeal/history/Op}
 */
record ClassFiles(SortedMap<String, byte[]> byName) {
  private static final List<String> MODULES =
      List.of("checkers", "results", "harness", "nemesis", "workloads");

  /** The only package of {@code systems} that has an API. Its subpackage has none. */
  private static final String REFERENCE_SYSTEMS =
      "systems/target/classes/dev/ordeal/systems/reference";

  /** Reads the classes that Maven has compiled in a checkout. */
  static ClassFiles compiledIn(Path checkout) throws IOException {
    var byName = new TreeMap<String, byte[]>();
    for (Path classes : classFolders(checkout)) {
      if (!Files.isDirectory(classes)) {
        throw new IOException(classes + " is missing: run mvn compile in " + checkout);
      }
      int depth = classes.endsWith(REFERENCE_SYSTEMS) ? 1 : Integer.MAX_VALUE;
      try (Stream<Path> files = Files.walk(classes, depth)) {
        for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
          byte[] bytes = Files.readAllBytes(file);
          byName.put(new ClassReader(bytes).getClassName(), bytes);
        }
      }
    }
    return new ClassFiles(byName);
  }

  /**
   * Returns whether a program cannot extend a type: it is final, or sealed with closed subtypes.
   */
  boolean isClosed(String name) {
    if (!byName.containsKey(name)) {
      return true;
    }
    ClassNode type = type(name);
    return (type.access & Opcodes.ACC_FINAL) != 0
        || type.permittedSubclasses != null
            && type.permittedSubclasses.stream().allMatch(this::isClosed);
  }

  ClassNode type(String name) {
    var type = new ClassNode();
    new ClassReader(byName.get(name)).accept(type, ClassReader.SKIP_CODE);
    return type;
  }

  /** Writes the classes as a jar, and returns its path. */
  Path writeJar(Path jar) throws IOException {
    try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.setLevel(0);
      for (var file : byName.entrySet()) {
        out.putNextEntry(new JarEntry(file.getKey() + ".class"));
        out.write(file.getValue());
      }
    }
    return jar;
  }

  /** Returns the directories of the classes that can have an API. The agent has none. */
  private static List<Path> classFolders(Path checkout) throws IOException {
    var classes = new ArrayList<>(List.of(checkout.resolve(REFERENCE_SYSTEMS)));
    for (String name : MODULES) {
      try (Stream<Path> folders = Files.walk(checkout.resolve(name), 1)) {
        folders
            .filter(
                one -> Files.isDirectory(one.resolve("src/main/java")) && !one.endsWith("agent"))
            .forEach(module -> classes.add(module.resolve("target/classes")));
      }
    }
    return classes;
  }
}
