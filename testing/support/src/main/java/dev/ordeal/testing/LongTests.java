package dev.ordeal.testing;

import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Lists and runs tests of one module for {@code .ci/survey} and the set-ups of {@code .ci/on},
 * which start this class with the module's test class path.
 */
public final class LongTests {
  private static final String TAGS = "long & !measurement";

  private LongTests() {}

  /**
   * Runs one of three commands.
   *
   * <ul>
   *   <li>{@code list FOLDER} prints each class in the folder that has long trials, followed by
   *       {@code alone} if the class has that tag, and otherwise by {@code shared}.
   *   <li>{@code run CLASS JOURNAL} runs the long tests of a class, writes a {@link Journal}, and
   *       exits with status 1 if one fails.
   *   <li>{@code select NAMES JOURNAL} is like {@code run}, for the set-ups. It runs all tests of
   *       the classes with these comma-separated names, or for {@code UnitTests} the unit tests of
   *       the default build.
   * </ul>
   */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length == 2 && arguments[0].equals("list")) {
      classesIn(Path.of(arguments[1])).forEach(System.out::println);
    } else if (arguments.length == 3 && arguments[0].equals("run")) {
      // Servers and clients may have left threads that would keep the JVM alive.
      System.exit(run(arguments[1], Path.of(arguments[2])) ? 0 : 1);
    } else if (arguments.length == 3 && arguments[0].equals("select")) {
      System.exit(run(selection(arguments[1]), Path.of(arguments[2])) ? 0 : 1);
    } else {
      throw new IllegalArgumentException(
          "usage: list FOLDER, run CLASS JOURNAL, or select NAMES JOURNAL");
    }
  }

  private static List<String> classesIn(Path folder) {
    var request =
        request()
            .selectors(selectClasspathRoots(Set.of(folder)))
            .filters(includeClassNamePatterns("[^$]*(IT|Trial)"));
    TestPlan plan = LauncherFactory.create().discover(request.build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getChildren(engine).stream())
        .map(type ->
            ((ClassSource) type.getSource().orElseThrow()).getClassName()
                + (type.getTags().contains(TestTag.create("alone")) ? " alone" : " shared"))
        .sorted()
        .toList();
  }

  /** Runs the long tests of a class, and returns whether none failed. */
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
    var journal = new Journal(file);
    LauncherFactory.create().execute(request.build(), journal);
    return !journal.hasFailure();
  }

  private static LauncherDiscoveryRequestBuilder request() {
    return LauncherDiscoveryRequestBuilder.request().filters(TagFilter.includeTags(TAGS));
  }
}
