package dev.ordeal.systems;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The modules of the library, as the design page lists them, and their main code. */
final class Library {
  private static final Path ROOT = Path.of("..");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z/]+)` \\|[^|]+\\|([^|]+)\\|$");
  private static final Pattern NAME = Pattern.compile("`([a-z/]+)`");

  /** For each module, those that it may use, together with their dependencies. */
  static final Map<String, List<String>> MODULES = modules();

  static final List<Source> SOURCES =
      MODULES.keySet().stream().flatMap(module -> sources(module).stream()).toList();

  /** A source file, with the qualified name of its class. */
  record Source(String module, String name, String text) {
    String packageName() {
      return name.substring(0, name.lastIndexOf('.'));
    }

    String simpleName() {
      return name.substring(name.lastIndexOf('.') + 1);
    }
  }

  /** Is loaded on first use, because the import takes seconds. */
  static final class Compiled {
    static final JavaClasses CLASSES =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.ordeal");

    private Compiled() {}
  }

  private Library() {}

  private static Map<String, List<String>> modules() {
    var modules = new LinkedHashMap<String, List<String>>();
    ROW.matcher(read(ROOT.resolve("docs/project/design.md")))
        .results()
        .forEach(row ->
            modules.put(
                row.group(1),
                NAME.matcher(row.group(2)).results().map(one -> one.group(1)).toList()));
    return modules;
  }

  /** Returns the main sources of a module, which may have none. */
  static List<Source> sources(String module) {
    Path root = ROOT.resolve(module).resolve("src/main/java");
    if (!Files.exists(root)) {
      return List.of();
    }
    try (var files = Files.walk(root)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .map(file -> new Source(module, className(root.relativize(file)), read(file)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String className(Path file) {
    return file.toString().replace(".java", "").replaceAll("[/\\\\]", ".");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
