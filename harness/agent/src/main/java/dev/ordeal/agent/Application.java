package dev.ordeal.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * The classes whose lines name the points.
 *
 * @param prefixes the beginnings of their names
 * @param isNarrowed whether the user has chosen them, so that other code has no points
 */
record Application(List<String> prefixes, boolean isNarrowed) {

  /** The owners of many unrelated projects. */
  private static final Set<String> HOSTS =
      Set.of("apache", "eclipse", "github", "gitlab", "google");

  private static final int LONGEST_DOMAIN = 3;

  /** Returns these packages, or if there are none, the project of the main class. */
  static Application of(List<String> packages) {
    var prefixes = new ArrayList<String>();
    for (String name : packages) {
      prefixes.add(name + ".");
    }
    return prefixes.isEmpty() ? ofMain(mainClass()) : new Application(prefixes, true);
  }

  static Application ofMain(String type) {
    return new Application(List.of(project(type)), false);
  }

  /** Returns, for example, {@code org.h2.} for {@code org.h2.tools.Server}. */
  static String project(String type) {
    String[] parts = type.split("\\.", -1);
    int wanted =
        parts[0].length() > LONGEST_DOMAIN
            ? 1
            : parts.length > 1 && HOSTS.contains(parts[1]) ? 3 : 2;
    var prefix = new StringBuilder();
    for (int part = 0; part < Math.min(wanted, parts.length - 1); part++) {
      prefix.append(parts[part]).append('.');
    }
    return prefix.toString();
  }

  private static String mainClass() {
    String command = System.getProperty("sun.java.command", "");
    String classPath = System.getProperty("java.class.path", "");
    if (!classPath.isEmpty() && (command + " ").startsWith(classPath + " ")) {
      try (var jar = new JarFile(classPath)) {
        Manifest manifest = jar.getManifest();
        // Spring Boot names its launcher as the main class.
        for (String key : List.of("Start-Class", "Main-Class")) {
          String name = manifest == null ? null : manifest.getMainAttributes().getValue(key);
          if (name != null) {
            return name;
          }
        }
      } catch (IOException notAJar) {
        // The command begins with a class.
      }
    }
    String first = command.split(" ", -1)[0];
    return first.substring(first.indexOf('/') + 1);
  }

  /** Returns whether a class belongs to the application. */
  boolean has(String type) {
    // The empty prefix stands for the unnamed package.
    return prefixes.contains("") ? type.indexOf('.') < 0 : startsWithAny(type, prefixes);
  }

  static boolean startsWithAny(String type, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (type.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  static boolean isOfJdk(StackTraceElement frame) {
    String module = frame.getModuleName();
    return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
  }
}
