package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.nemesis.Failover;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.results.internal.environment.Setting;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the manual's tables of findings, faults and settings are those of the code. */
class ReferenceTablesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String COMMENT = "/\\*\\*((?:[^*]|\\*(?!/))++)\\*/\\s+";
  private static final Pattern CONSTANT = Pattern.compile(COMMENT + "([A-Z_]+)[(,;]");
  private static final Pattern FACTORY =
      Pattern.compile(COMMENT + "public static Fault (\\w+\\([^)]*\\))");

  private static final String FIX = " <p>Fix: ";

  /** Matches the placeholders, calls and qualified names in a hint, which is plain text. */
  private static final Pattern CODE_IN_HINT =
      Pattern.compile("\\$\\{[^}]+}|\\w*(?:\\.\\w+(?:\\([^()]*\\))?)+");

  /** An argument of each type, with which a factory returns some fault of its kind. */
  private static final List<Object> ARGUMENTS =
      List.of(
          Shape.HALVES,
          Targets.one(),
          Duration.ofSeconds(1),
          10,
          10L,
          0.5,
          "vote",
          Cut.REFUSE,
          Failover.GONE,
          CustomFault.of("name", (node, cluster) -> () -> {}, (node, cluster) -> true));

  @Test
  void the_table_of_finding_codes_is_current() throws IOException {
    var rows = new TreeSet<String>();
    for (var constant :
        comments("checkers/core/src/main/java/dev/ordeal/checkers/Gap.java", CONSTANT).entrySet()) {
      Stream.of(Cause.values())
          .filter(cause -> cause.name().equals(constant.getKey()))
          .forEach(cause ->
              rows.add(
                  row(
                      code(cause.code()),
                      new Gap(cause, "")
                          .category()
                          .name()
                          .toLowerCase(Locale.ROOT)
                          .replace('_', ' '),
                      constant.getValue().split(FIX, -1)[0],
                      fix(cause, constant.getValue()))));
    }
    assertThat(rows).hasSize(Cause.values().length);
    assertTable("finding-codes.md", row("code", "category", "meaning", "fix"), rows);
  }

  /** Returns the fix in the comment of a cause, or else the hint that verdicts print. */
  private static String fix(Cause cause, String comment) {
    if (comment.contains(FIX)) {
      return comment.substring(comment.indexOf(FIX) + FIX.length());
    }
    assertThat(cause.hint())
        .as("give %s a hint, or \"%s\" in its comment", cause, FIX)
        .isNotEmpty();
    String hint = CODE_IN_HINT.matcher(cause.hint()).replaceAll("`$0`");
    return Character.toUpperCase(hint.charAt(0)) + hint.substring(1) + ".";
  }

  @Test
  void the_table_of_settings_is_current() throws IOException {
    var comments =
        comments(
            "results/src/main/java/dev/ordeal/results/internal/environment/Setting.java", CONSTANT);
    var rows = new ArrayList<String>();
    for (Setting setting : Setting.values()) {
      String[] parts = comments.getOrDefault(setting.name(), "").split(" Default: ", -1);
      assertThat(parts).as("the comment of %s, with its default", setting).hasSize(2);
      rows.add(row(code(setting.property()), parts[0], parts[1].replaceFirst("\\.$", "")));
    }
    assertTable("settings.md", row("property", "meaning", "default"), rows);
  }

  @Test
  void the_table_of_faults_is_current() throws IOException, ReflectiveOperationException {
    var comments = comments("nemesis/src/main/java/dev/ordeal/nemesis/Fault.java", FACTORY);
    var rows = new ArrayList<String>();
    var factories =
        Stream.of(Fault.class.getMethods())
            .filter(
                one -> Modifier.isStatic(one.getModifiers()) && one.getReturnType() == Fault.class)
            .collect(Collectors.toMap(ReferenceTablesTest::signature, one -> one));
    for (var comment : comments.entrySet()) {
      String signature = comment.getKey().replaceAll("\\s*\\w+ (?=\\w)", "").replace(",", ", ");
      Method factory = factories.remove(signature);
      Object[] arguments =
          Stream.of(factory.getParameters()).map(ReferenceTablesTest::argument).toArray();
      String summary =
          comment
              .getValue()
              .split("\\. |\\.$|[:;] see ", -1)[0]
              .replaceFirst("^Returns (a fault that )?", "");
      rows.add(
          row(code(signature), code(((Fault) factory.invoke(null, arguments)).words()), summary));
    }
    assertThat(factories).as("factories without a comment").isEmpty();
    assertTable("fault-kinds.md", row("method", "example as text", "effect"), rows);
  }

  private static String signature(Method method) {
    return Stream.of(method.getParameters())
        .map(Parameter::getName)
        .collect(Collectors.joining(", ", method.getName() + "(", ")"));
  }

  private static Object argument(Parameter parameter) {
    Class<?> type = parameter.getType();
    Object named =
        Map.of("status", 503, "version", "v2", "files", "wal/*").get(parameter.getName());
    return named != null
        ? named
        : ARGUMENTS.stream()
            .filter(MethodType.methodType(type).wrap().returnType()::isInstance)
            .findFirst()
            .orElseThrow(() -> new AssertionError("add an argument of " + type));
  }

  /** Returns the comments of the declarations in a source file as Markdown. */
  private static Map<String, String> comments(String source, Pattern declaration)
      throws IOException {
    var comments = new LinkedHashMap<String, String>();
    for (var found :
        declaration.matcher(Files.readString(ROOT.resolve(source))).results().toList()) {
      String text =
          found
              .group(1)
              .replaceAll("\\s*\\n\\s*\\*", " ")
              .replaceAll("\\s+", " ")
              .strip()
              .replaceAll("\\{@(?:code |link #?)((?:[^{}]|\\{[^{}]*})+)}", "`$1`")
              .replaceAll("\\{@linkplain [^ (]+(?:\\([^)]*\\))? ([^}]+)}", "$1");
      comments.put(found.group(2), text);
    }
    return comments;
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |";
  }

  private static void assertTable(String name, String header, Collection<String> rows)
      throws IOException {
    Path page = ROOT.resolve("docs/reference").resolve(name);
    String text = Files.readString(page);
    assertThat(text).contains(header);
    int from = text.indexOf('\n', text.indexOf(header) + header.length() + 1) + 1;
    String rest = text.substring(from).replaceFirst("^(\\|.*\n)*+", "");
    String expected = text.substring(0, from) + String.join("\n", rows) + "\n" + rest;
    if ("write".equals(System.getProperty("ordeal.golden"))) {
      Files.writeString(page, expected);
    }
    assertThat(Files.readString(page)).as("run with -Dordeal.golden=write").isEqualTo(expected);
  }
}
