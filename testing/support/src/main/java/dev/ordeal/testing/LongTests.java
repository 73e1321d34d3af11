package dev.ordeal.testing;

import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Lists and runs the long tests of one module for {@code .ci/long}, which starts this class with
 * the module's test class path. Maven cannot run one class without building its module again.
 */
public final class LongTests {
  private static final String TAGS = "(long & !measurement) | property";

  private LongTests() {}

  /**
   * Runs one of four commands.
   *
   * <ul>
   *   <li>{@code list FOLDER} prints each class in the folder that has long tests, followed by
   *       {@code alone} if the class is {@link Isolated}, and otherwise by {@code shared}.
   *   <li>{@code run CLASS JOURNAL} runs the long tests of a class that have not passed according
   *       to its {@link Journal}, and exits with status 1 if one fails.
   *   <li>{@code select NAMES JOURNAL} is like {@code run}, for the set-ups of {@code .ci/on}. It
   *       runs all tests of the classes with these comma-separated names, or for {@code UnitTests}
   *       the unit tests of the default build.
   *   <li>{@code inconclusive LOG} prints the number of {@linkplain FirstAttempts first attempts}
   *       that were inconclusive in the output of {@code run}.
   * </ul>
   */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length == 2 && arguments[0].equals("list")) {
      for (Class<?> type : classesIn(Path.of(arguments[1]))) {
        boolean isAlone = type.isAnnotationPresent(Isolated.class);
        System.out.println(type.getName() + (isAlone ? " alone" : " shared"));
      }
    } else if (arguments.length == 3 && arguments[0].equals("run")) {
      // Servers and clients may have left threads that would keep the JVM alive.
      System.exit(run(arguments[1], Path.of(arguments[2])) ? 0 : 1);
    } else if (arguments.length == 3 && arguments[0].equals("select")) {
      System.exit(run(selection(arguments[1]), Path.of(arguments[2])) ? 0 : 1);
    } else if (arguments.length == 2 && arguments[0].equals("inconclusive")) {
      // A log may contain any bytes.
      String log = Files.readString(Path.of(arguments[1]), StandardCharsets.ISO_8859_1);
      System.out.println(FirstAttempts.inconclusive(log));
    } else {
      throw new IllegalArgumentException(
          "usage: list FOLDER, run CLASS JOURNAL, select NAMES JOURNAL, or inconclusive LOG");
    }
  }

  private static List<Class<?>> classesIn(Path folder) {
    var request =
        request()
            .selectors(selectClasspathRoots(Set.of(folder)))
            .filters(includeClassNamePatterns("[^$]*(IT|Trial|Test)"));
    TestPlan plan = LauncherFactory.create().discover(request.build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getChildren(engine).stream())
        .<Class<?>>map(type -> ((ClassSource) type.getSource().orElseThrow()).getJavaClass())
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  /** Runs the long tests of a class that have not passed yet, and returns whether none failed. */
  static boolean run(String className, Path file) throws IOException {
    return run(request().selectors(selectClass(className)), file);
  }

  private static LauncherDiscoveryRequestBuilder selection(String names) {
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClasspathRoots(Set.of(Path.of("target/test-classes"))));
    return names.equals("UnitTests")
        ? request.filters(
            includeClassNamePatterns("[^$]*Test"), TagFilter.excludeTags("long", "ci"))
        : request.filters(includeClassNamePatterns("(.*\\.)?(" + names.replace(',', '|') + ")"));
  }

  private static boolean run(LauncherDiscoveryRequestBuilder request, Path file)
      throws IOException {
    var journal = Journal.resume(file);
    request.filters(journal);
    LauncherFactory.create().execute(request.build(), journal);
    return !journal.hasFailure();
  }

  private static LauncherDiscoveryRequestBuilder request() {
    return LauncherDiscoveryRequestBuilder.request().filters(TagFilter.includeTags(TAGS));
  }
}
