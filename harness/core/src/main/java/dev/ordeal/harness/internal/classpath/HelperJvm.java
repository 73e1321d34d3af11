package dev.ordeal.harness.internal.classpath;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The command line of a JVM that runs a part of Ordeal, such as the reaper.
 *
 * @param classPath the class path, in the format of {@code java -cp}
 * @param flags JVM flags that add to {@link #SMALL}, or override them
 */
public record HelperJvm(Class<?> mainClass, String classPath, List<String> flags) {
  /** The {@code java} program of this JVM. */
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** The JVM flags for a fast start and a 64 MiB heap. */
  public static final List<String> SMALL =
      List.of(
          "-Xmx64m",
          "-Xss512k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Xshare:auto",
          "-XX:-UsePerfData");

  /**
   * Returns a JVM that has only the jars or folders of its main class and of the harness's core,
   * and so no library.
   */
  public static HelperJvm alone(Class<?> mainClass, String... flags) {
    return with(List.of(), mainClass, flags);
  }

  /**
   * Returns a JVM like that of {@link #alone} that also has the jars or folders of some classes.
   */
  public static HelperJvm with(List<Class<?>> used, Class<?> mainClass, String... flags) {
    var homes =
        Stream.concat(Stream.of(mainClass, HelperJvm.class), used.stream())
            .map(type -> OwnClassPath.home(type.getClassLoader(), type.getName()).orElseThrow())
            .distinct()
            .toList();
    return new HelperJvm(mainClass, ClassPathEntries.join(homes), List.of(flags));
  }

  /**
   * Returns a builder of the process. It does not inherit the variables that add JVM options,
   * because those are meant for the tests: they may attach a debugger or choose a collector.
   *
   * @param prefix a command that runs the rest of the line, or an empty list
   */
  public ProcessBuilder process(List<String> prefix, List<String> arguments) {
    var command = new ArrayList<>(prefix);
    command.add(JAVA);
    command.addAll(SMALL);
    command.addAll(flags);
    command.addAll(ClassPathWords.of(classPath));
    command.add(mainClass.getName());
    command.addAll(arguments);
    var builder = new ProcessBuilder(command);
    builder
        .environment()
        .keySet()
        .removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
    return builder;
  }
}
