package dev.ordeal.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Turns the lines that {@link BaselineWriter} prints into class files without code. */
final class BaselineReader {
  private BaselineReader() {}

  static ClassFiles read(List<String> lines) {
    var types = new ArrayList<ClassNode>();
    for (String line : lines) {
      String[] fields = line.split(" ");
      if (fields[0].equals("type")) {
        types.add(new ClassNode());
      }
      add(fields, types.get(types.size() - 1));
    }
    var byName = new TreeMap<String, byte[]>();
    for (ClassNode type : types) {
      var writer = new ClassWriter(0);
      type.accept(writer);
      byName.put(type.name, writer.toByteArray());
    }
    return new ClassFiles(byName);
  }

  private static void add(String[] f, ClassNode type) {
    switch (f[0]) {
      case "type" -> {
        type.visit(Opcodes.V17, flags(f[2]), f[1], optional(f[5]), f[3], list(f[4]));
        List.of(list(f[6])).forEach(type::visitPermittedSubclass);
      }
      case "nested" -> type.visitInnerClass(type.name, f[1], f[2], flags(f[3]));
      case "component" -> type.visitRecordComponent(f[1], f[2], optional(f[3]));
      case "field" -> type.visitField(flags(f[3]), f[1], f[2], optional(f[4]), null);
      case "method" -> type.visitMethod(flags(f[3]), f[1], f[2], optional(f[4]), list(f[5]));
      default -> throw new IllegalArgumentException("unknown kind of baseline line: " + f[0]);
    }
  }

  private static int flags(String field) {
    return Integer.parseInt(field, 16);
  }

  private static String optional(String field) {
    return field.equals("-") ? null : field;
  }

  private static String[] list(String field) {
    return field.equals("-") ? new String[0] : field.split(",");
  }
}
