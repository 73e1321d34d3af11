package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.internal.ClassArchive;
import dev.ordeal.harness.cluster.processes.internal.ClassArchiveTraining;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.ClassPathWords;
import dev.ordeal.harness.internal.classpath.ExecutableJar;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.classpath.ProgramClassPath;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command line of a node that is a Java program. It uses the {@code java} executable of the
 * current JVM, with flags for a fast start and a 64 MiB heap.
 *
 * <pre>{@code
 * ProcessBackend.of(5, JavaCommand.of(MyServer.class)
 *     .arguments(place -> List.of("--listen", place.listen().toString())))
 * }</pre>
 *
 * @param mainClass the name of the class with the {@code main} method
 * @param classPath the class path, in the format of {@code java -cp}
 * @param flags the JVM flags; later flags override earlier ones
 * @param arguments computes the program arguments from a node's place
 * @param archived whether to speed up starts with a class data sharing archive. To create the
 *     archive, the program is run once on its own, as a node whose peers are all down
 */
public record JavaCommand(
    String mainClass,
    String classPath,
    List<String> flags,
    Function<? super NodePlace, ? extends List<String>> arguments,
    boolean archived)
    implements Function<NodePlace, List<String>> {
  /** Creates a Java command line. The list of JVM flags is copied. */
  public JavaCommand {
    flags = List.copyOf(flags);
  }

  /**
   * Returns a command that runs a main class from the class path of this JVM. As in a deployment,
   * test classes and test resources are left out, unless the main class is itself a test class.
   */
  public static JavaCommand of(Class<?> mainClass) {
    return of(mainClass.getName(), mainClass.getClassLoader());
  }

  /** Returns a command that runs the main class with the given name; see {@link #of(Class)}. */
  public static JavaCommand of(String mainClass) {
    return of(mainClass, Thread.currentThread().getContextClassLoader());
  }

  private static JavaCommand of(String mainClass, @Nullable ClassLoader loader) {
    var classPath = ProgramClassPath.of(mainClass, loader);
    return new JavaCommand(mainClass, classPath, HelperJvm.SMALL, place -> List.of(), true);
  }

  /**
   * Returns a command that runs an executable jar, such as that of a Spring Boot application, with
   * {@code java -jar}. It uses no class data sharing archive.
   *
   * @throws IllegalArgumentException if the jar has not been built, or has no {@code Main-Class}
   */
  public static JavaCommand jar(Path jar) {
    var executable = ExecutableJar.of(jar);
    return new JavaCommand(
        executable.mainClass(),
        executable.file().toString(),
        HelperJvm.SMALL,
        place -> List.of(),
        false);
  }

  /**
   * Returns a copy whose class path is that of the tests, with test classes and test resources
   * first.
   */
  public JavaCommand withTests() {
    var loader = Thread.currentThread().getContextClassLoader();
    return classPath(ProgramClassPath.withTests(mainClass, loader));
  }

  /**
   * Returns a copy without the given libraries on its class path. Use this to remove test-only
   * libraries, which Ordeal cannot distinguish from the program's own at run time.
   *
   * @param libraries the jar names without their versions, such as {@code h2}
   * @throws IllegalArgumentException if a library is not on the class path
   */
  public JavaCommand without(String... libraries) {
    var left = classPath;
    for (String library : libraries) {
      left = ProgramClassPath.without(library, left);
    }
    return classPath(left);
  }

  /** Returns a copy that uses the given class path, in the format of {@code java -cp}. */
  public JavaCommand classPath(String classPath) {
    return new JavaCommand(mainClass, classPath, flags, arguments, archived);
  }

  /** Returns a copy with additional JVM flags, which override the existing ones. */
  public JavaCommand flags(String... more) {
    var all = new ArrayList<>(flags);
    all.addAll(List.of(more));
    return new JavaCommand(mainClass, classPath, all, arguments, archived);
  }

  /**
   * Returns a copy that computes the arguments of {@code main} from the node's {@code NodePlace},
   * which holds its name, addresses and data folder. By default there are no arguments.
   */
  public JavaCommand arguments(Function<? super NodePlace, ? extends List<String>> arguments) {
    return new JavaCommand(mainClass, classPath, flags, arguments, archived);
  }

  /**
   * Returns a copy with the given arguments of {@code main}, which may contain {@linkplain
   * NodePlace#fill placeholders} for per-node values.
   */
  public JavaCommand arguments(String... arguments) {
    return arguments(place -> Stream.of(arguments).map(place::fill).toList());
  }

  /**
   * Returns a copy that does or does not use a class data sharing archive to start faster. The
   * default is {@code true}. Windows has no such archives.
   */
  public JavaCommand archived(boolean wanted) {
    return new JavaCommand(mainClass, classPath, flags, arguments, wanted);
  }

  @Override
  public List<String> apply(NodePlace place) {
    return apply(place, any -> Map.of());
  }

  /**
   * Returns the command line of a node whose environment the archive's training run needs too.
   *
   * @hidden
   */
  public List<String> apply(
      NodePlace place, Function<? super NodePlace, ? extends Map<String, String>> environment) {
    var example = new ClassArchiveTraining.Example(place, environment);
    var jar = ExecutableJar.running(mainClass, ClassPathEntries.of(classPath));
    // Without SIGTERM, the training run cannot end in the orderly way that writes an archive.
    var archive =
        archived && Platform.current().isPosix()
            ? ClassArchive.of(this, example)
            : Optional.<ClassArchive>empty();
    var command = new ArrayList<String>();
    command.add(HelperJvm.JAVA);
    command.addAll(flags);
    archive.ifPresent(made -> command.add("-XX:SharedArchiveFile=" + made.file()));
    if (jar.isPresent() && archive.isEmpty()) {
      command.addAll(List.of("-jar", jar.get().file().toString()));
    } else {
      command.addAll(words(archive.map(ClassArchive::classPath).orElseGet(this::absolute)));
      command.add(mainClass);
    }
    command.addAll(arguments.apply(place));
    return command;
  }

  private static List<String> words(String classPath) {
    try {
      return ClassPathWords.of(classPath);
    } catch (UncheckedIOException unwritable) {
      throw new SetupFailure(String.valueOf(unwritable.getMessage()), unwritable);
    }
  }

  /** Returns the class path with absolute entries, because a node runs in its data folder. */
  private String absolute() {
    return ClassPathEntries.join(ClassPathEntries.of(classPath));
  }
}
