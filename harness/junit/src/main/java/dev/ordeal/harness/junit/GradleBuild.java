package dev.ordeal.harness.junit;

import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.environment.ShellSyntax;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the Gradle command that reruns a test. The command passes settings as environment
 * variables, because Gradle does not forward {@code -D} options to the test JVM. It also cleans the
 * previous test results and disables the build cache, because Gradle would otherwise skip a test
 * that has passed with other variables.
 *
 * @param command {@code ./gradlew} if there is a wrapper, or else {@code gradle}
 * @param project the project directory, relative to the root of the build; empty for the root
 * @param task the task that runs the tests
 */
record GradleBuild(
    String command, String project, String task, ShellSyntax syntax, UserOptions options)
    implements Build {
  /** A system property whose value ends in {@code build/tmp/TASK/work}. */
  private static final String WORK = "org.gradle.internal.worker.tmpdir";

  private static final Pattern PLAIN_IN_CMD = Pattern.compile("[\\w./\\\\:=,@*+-]+");

  /** Returns whether the folder contains a Gradle build or settings file. */
  static boolean isIn(Path folder) {
    return hasAny(folder, "build.gradle", "build.gradle.kts") || isRoot(folder);
  }

  /** Detects the build of the project in a folder from the properties of its test JVM. */
  static GradleBuild of(Path folder, Properties jvm, UserOptions options) {
    Path project = folder.toAbsolutePath().normalize();
    Path root = project;
    for (Path at = project; at != null; at = at.getParent()) {
      if (isRoot(at)) {
        root = at;
        break;
      }
    }
    boolean hasWrapper = Files.exists(root.resolve("gradlew"));
    String within = root.relativize(project).toString().replace('\\', '/');
    var syntax = ShellSyntax.of(jvm);
    return new GradleBuild(
        hasWrapper ? syntax.script("gradlew") : "gradle", within, task(jvm), syntax, options);
  }

  private static boolean isRoot(Path folder) {
    return hasAny(folder, "settings.gradle", "settings.gradle.kts");
  }

  private static boolean hasAny(Path folder, String... names) {
    return Stream.of(names).anyMatch(name -> Files.exists(folder.resolve(name)));
  }

  private static String task(Properties jvm) {
    Path work = Path.of(jvm.getProperty(WORK, ""));
    Path task = work.getParent();
    return work.endsWith("work") && task != null && task.getFileName() != null
        ? task.getFileName().toString()
        : "test";
  }

  @Override
  public String again(TestName test, Map<String, String> settings) {
    var variables = new LinkedHashMap<String, String>();
    var own = Build.withInvocation(test, settings);
    options.variables(own).forEach((name, value) -> variables.put(Setting.variable(name), value));
    var words = new StringJoiner(" ").add(command);
    if (!project.isEmpty()) {
      words.add("-p").add(syntax.quote(project));
    }
    words.add("clean" + task.substring(0, 1).toUpperCase(Locale.ROOT) + task.substring(1));
    words.add(task).add("--tests");
    var filter = test.type().getName() + "." + test.method();
    // On Windows the command is already within quotes, so wildcards replace special characters.
    words.add(
        syntax == ShellSyntax.WINDOWS ? filter.replaceAll("[^\\w.]", "*") : syntax.quote(filter));
    words.add("--no-build-cache");
    // These reach the test again if the build script forwards them under the same name.
    options.properties(own).forEach((name, value) -> words.add(property(name, value)));
    return syntax.withVariables(variables, words.toString());
  }

  /** Within {@code cmd /c}, a dot needs no quotes, and only PowerShell can nest them. */
  private String property(String name, String value) {
    String option = "-D" + name + "=" + value;
    return syntax == ShellSyntax.WINDOWS && PLAIN_IN_CMD.matcher(option).matches()
        ? option
        : syntax.property(name, value);
  }
}
