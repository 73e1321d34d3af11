package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the annotations, the Javadoc and the manual agree on which types are supported. */
class ApiStatusTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  /** The internal packages, the agent, and the node programs of the module systems. */
  private static final Pattern UNSUPPORTED =
      Pattern.compile("\\.(internal|agent)\\.|\\.systems\\.(?!reference\\.)");

  /** Pages for contributors, which may name internal types. */
  private static final Set<String> NOT_FOR_USERS = Set.of("design.md", "building.md");

  private static final Pattern CODE = Pattern.compile("(?s)```java.*?```|`[^`\\n]+`");
  private static final Pattern HIDDEN = Pattern.compile("\\* @hidden");
  private static final Pattern NAME = Pattern.compile("\\b[A-Z]\\w+");
  private static final Pattern QUALIFIED = Pattern.compile("dev\\.ordeal[\\w.]+");

  /** A class that a sample declares or imports from elsewhere, whose name may also be Ordeal's. */
  private static final Pattern FOREIGN =
      Pattern.compile("(?:\\bclass |import (?!static|dev\\.ordeal)[a-z.]+)([A-Z]\\w+)");

  /** The public top-level types outside the internal packages, by name. */
  private static final Map<String, PublicType> TYPES = new TreeMap<>();

  /** The simple names in the code of the manual and the examples. */
  private static final Set<String> DOCUMENTED = new HashSet<>();

  private record PublicType(Class<?> type, int hiddenTags) {
    boolean isInternal() {
      API api = type.getAnnotation(API.class);
      return api != null && api.status() == API.Status.INTERNAL;
    }

    boolean isDocumented() {
      return DOCUMENTED.contains(type.getSimpleName());
    }

    /** Returns the top-level types of Ordeal that this type's signatures mention. */
    Set<String> exposed() {
      return matches(QUALIFIED, signatures(type).collect(Collectors.joining(" ")), 0).stream()
          .filter(name -> !name.startsWith(type.getName() + "."))
          .collect(Collectors.toSet());
    }
  }

  @BeforeAll
  static void readTypesAndManual() throws IOException, ClassNotFoundException {
    var sources = new ArrayList<>(Library.SOURCES);
    sources.addAll(Library.sources("systems"));
    for (Library.Source source : sources) {
      if (!UNSUPPORTED.matcher(source.name()).find() && source.text().contains("\npublic ")) {
        var type = Class.forName(source.name(), false, ApiStatusTest.class.getClassLoader());
        TYPES.put(source.name(), new PublicType(type, matches(HIDDEN, source.text(), 0).size()));
      }
    }
    assertThat(TYPES).hasSizeGreaterThan(300);
    String code = documentedCode();
    DOCUMENTED.addAll(matches(NAME, code, 0));
    DOCUMENTED.removeAll(matches(FOREIGN, code, 1));
  }

  @Test
  void exactly_the_internal_types_are_hidden_from_the_javadoc() {
    assertThat(
            TYPES.values().stream()
                .filter(type -> type.hiddenTags() != (type.isInternal() ? pages(type.type()) : 0)))
        .as("@hidden belongs on each INTERNAL type and its public nested types, and nowhere else")
        .isEmpty();
  }

  @Test
  void the_manual_and_the_examples_name_no_internal_type() {
    var supportedNames = supported().map(type -> type.type().getSimpleName()).toList();
    assertThat(
            TYPES.values().stream()
                .filter(type -> type.isInternal() && type.isDocumented())
                .filter(type -> !supportedNames.contains(type.type().getSimpleName())))
        .isEmpty();
  }

  @Test
  void no_supported_type_exposes_an_internal_type() {
    var leaks = new TreeSet<String>();
    for (PublicType type : supported().toList()) {
      for (String name : type.exposed()) {
        if (UNSUPPORTED.matcher(name).find()
            || TYPES.containsKey(name) && TYPES.get(name).isInternal()) {
          leaks.add(type.type().getName() + " exposes " + name);
        }
      }
    }
    assertThat(leaks).isEmpty();
  }

  @Test
  void every_supported_type_can_be_found_from_the_manual() {
    var unreachable = new TreeSet<>(supported().map(type -> type.type().getName()).toList());
    var next = new ArrayDeque<String>();
    supported().filter(PublicType::isDocumented).forEach(type -> next.add(type.type().getName()));
    while (!next.isEmpty()) {
      String name = next.remove();
      if (unreachable.remove(name)) {
        next.addAll(TYPES.get(name).exposed());
      }
    }
    assertThat(unreachable)
        .as("name these in reference/api.md, or mark them @API(status = INTERNAL) and @hidden")
        .isEmpty();
  }

  private static Stream<PublicType> supported() {
    return TYPES.values().stream().filter(type -> !type.isInternal());
  }

  /** Returns the supertypes and the public and protected members of a type and its nested types. */
  private static Stream<String> signatures(Class<?> type) {
    var found = new ArrayList<String>();
    found.add(String.valueOf(type.getGenericSuperclass()));
    Stream.of(type.getGenericInterfaces()).forEach(parent -> found.add(parent.getTypeName()));
    Stream.of(type.getDeclaredFields())
        .forEach(f -> found.add(ifVisible(f.getModifiers(), f.toGenericString())));
    Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
        .forEach(call -> found.add(ifVisible(call.getModifiers(), call.toGenericString())));
    Stream.of(type.getDeclaredClasses())
        .filter(nested -> isVisible(nested.getModifiers()))
        .flatMap(ApiStatusTest::signatures)
        .forEach(found::add);
    return found.stream();
  }

  /** Counts the Javadoc pages of a type and its nested types, which do not inherit its tags. */
  private static int pages(Class<?> type) {
    return 1
        + Stream.of(type.getDeclaredClasses())
            .filter(nested -> isVisible(nested.getModifiers()))
            .mapToInt(ApiStatusTest::pages)
            .sum();
  }

  private static String ifVisible(int modifiers, String signature) {
    return isVisible(modifiers) ? signature : "";
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static String documentedCode() throws IOException {
    var code = new ArrayList<String>();
    var pages = new ArrayList<>(below(ROOT.resolve("docs"), ".md"));
    pages.add(ROOT.resolve("README.md"));
    for (Path page : pages) {
      if (!NOT_FOR_USERS.contains(page.getFileName().toString())) {
        code.addAll(matches(CODE, Files.readString(page), 0));
      }
    }
    for (Path source : below(ROOT.resolve("examples"), ".java")) {
      Files.readAllLines(source).stream().filter(l -> l.startsWith("import ")).forEach(code::add);
    }
    return String.join("\n", code);
  }

  private static List<String> matches(Pattern pattern, String text, int group) {
    return pattern.matcher(text).results().map(match -> match.group(group)).toList();
  }

  private static List<Path> below(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }
}
