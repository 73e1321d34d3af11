package dev.ordeal.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Prints the signatures of the public API as a baseline, which {@link BaselineReader} reads.
 *
 * <p>Each line has fields in class-file notation, separated by spaces. Flags are hexadecimal, lists
 * are separated by commas, and {@code -} stands for an absent value:
 *
 * <pre>
 * type NAME FLAGS SUPERCLASS INTERFACES GENERIC_SIGNATURE PERMITTED_SUBCLASSES
 * nested OUTER_CLASS SIMPLE_NAME FLAGS
 * component NAME DESCRIPTOR GENERIC_SIGNATURE
 * field NAME DESCRIPTOR FLAGS GENERIC_SIGNATURE
 * method NAME DESCRIPTOR FLAGS GENERIC_SIGNATURE EXCEPTIONS
 * </pre>
 */
public final class BaselineWriter {
  private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;

  private final Map<String, ClassNode> types = new TreeMap<>();

  private BaselineWriter(ClassFiles classes) {
    classes
        .byName()
        .forEach((name, bytes) -> {
          var type = new ClassNode();
          new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE);
          types.put(name, type);
        });
  }

  /** Records the API of a compiled checkout, the first argument, in a file, the second. */
  public static void main(String[] arguments) throws IOException {
    var lines = print(ClassFiles.compiledIn(Path.of(arguments[0])));
    Files.writeString(Path.of(arguments[1]), String.join("\n", lines) + "\n");
  }

  /**
   * Returns the lines for the public types, and for their supertypes, whose members they inherit.
   */
  static List<String> print(ClassFiles classes) {
    var writer = new BaselineWriter(classes);
    var names = new TreeSet<String>();
    publicTypes(writer).forEach(name -> writer.addWithSupertypes(name, names));
    return names.stream().flatMap(name -> lines(writer.types.get(name)).stream()).toList();
  }

  /** Returns the names of the types that a program can use, outside the internal packages. */
  static List<String> publicTypes(ClassFiles classes) {
    return publicTypes(new BaselineWriter(classes));
  }

  private static List<String> publicTypes(BaselineWriter writer) {
    return writer.types.keySet().stream()
        .filter(name -> !name.contains("/internal/") && writer.isVisible(name))
        .toList();
  }

  private boolean isVisible(String name) {
    ClassNode type = types.get(name);
    return type.innerClasses.stream()
        .filter(nested -> nested.name.equals(name))
        .findFirst()
        .map(n -> (n.access & VISIBLE) != 0 && n.outerName != null && isVisible(n.outerName))
        .orElse((type.access & VISIBLE) != 0);
  }

  private void addWithSupertypes(String name, Set<String> names) {
    ClassNode type = types.get(name);
    if (type != null && names.add(name)) {
      addWithSupertypes(type.superName, names);
      type.interfaces.forEach(parent -> addWithSupertypes(parent, names));
    }
  }

  private static List<String> lines(ClassNode t) {
    var lines = new ArrayList<String>();
    lines.add(
        line(
            "type",
            t.name,
            t.access,
            t.superName,
            t.interfaces,
            t.signature,
            t.permittedSubclasses));
    t.innerClasses.stream()
        .filter(nested -> nested.name.equals(t.name))
        .forEach(n -> lines.add(line("nested", n.outerName, n.innerName, n.access)));
    if (t.recordComponents != null) {
      t.recordComponents.forEach(
          c -> lines.add(line("component", c.name, c.descriptor, c.signature)));
    }
    t.fields.stream()
        .filter(field -> (field.access & VISIBLE) != 0)
        .forEach(f -> lines.add(line("field", f.name, f.desc, f.access, f.signature)));
    t.methods.stream()
        .filter(method -> (method.access & VISIBLE) != 0)
        .forEach(
            m -> lines.add(line("method", m.name, m.desc, m.access, m.signature, m.exceptions)));
    return lines;
  }

  private static String line(Object... fields) {
    var texts = new ArrayList<String>();
    for (Object field : fields) {
      if (field instanceof Integer flags) {
        texts.add(Integer.toHexString(flags));
      } else if (field instanceof List<?> list && !list.isEmpty()) {
        texts.add(String.join(",", list.stream().map(String::valueOf).toList()));
      } else {
        texts.add(field instanceof String text ? text : "-");
      }
    }
    return String.join(" ", texts);
  }
}
