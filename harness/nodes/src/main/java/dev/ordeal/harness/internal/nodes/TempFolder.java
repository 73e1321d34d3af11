package dev.ordeal.harness.internal.nodes;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes a node use a temporary directory of its own.
 *
 * @param path the directory, as the node sees it
 * @param inherited the environment that the node inherits
 */
public record TempFolder(String path, Map<String, String> inherited) {
  private static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";
  private static final Set<String> JAVA = Set.of("java", "java.exe");

  /** Returns the command, with {@code java.io.tmpdir} set if it is {@code java}. User flags win. */
  public List<String> command(List<String> command) {
    var words = new ArrayList<>(command);
    if (isJava(command)) {
      words.add(1, "-Djava.io.tmpdir=" + path);
    }
    return words;
  }

  /** Adds the variables that name the directory, unless the user has set them. */
  public void addTo(Map<String, String> environment, List<String> command) {
    environment.putIfAbsent("TMPDIR", path);
    if (!isJava(command)) {
      // A script may start a JVM, which ignores TMPDIR.
      String own = environment.getOrDefault(JAVA_OPTIONS, inherited.get(JAVA_OPTIONS));
      String option = "\"-Djava.io.tmpdir=" + path + "\"";
      environment.put(JAVA_OPTIONS, own == null ? option : option + " " + own);
    }
  }

  /** Returns an environment without the variables that name a node's directory. */
  public static Map<String, String> removedFrom(Map<String, String> environment) {
    var rest = new HashMap<>(environment);
    rest.keySet().removeAll(Set.of("TMPDIR", JAVA_OPTIONS));
    return rest;
  }

  /** Returns whether the program of a command is {@code java}. */
  public static boolean isJava(List<String> command) {
    return !command.isEmpty() && JAVA.contains(new File(command.get(0)).getName());
  }
}
