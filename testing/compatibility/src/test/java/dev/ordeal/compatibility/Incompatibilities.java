package dev.ordeal.compatibility;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AbstractModifier;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiParameter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;

/** Lists the changes that japicmp considers source or binary incompatible. */
final class Incompatibilities {
  private static final Set<JApiCompatibilityChangeType> NEW_METHOD =
      Set.of(
          JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
          JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT);

  private Incompatibilities() {}

  /**
   * Returns one line per change to the older version's public types, such as {@code
   * dev.ordeal.history.Op.ok(): METHOD_REMOVED}.
   *
   * @param scratch a directory for the jars that japicmp reads
   */
  static List<String> between(ClassFiles older, ClassFiles newer, Path scratch) throws IOException {
    Path oldJar = older.writeJar(scratch.resolve("old.jar"));
    Path newJar = newer.writeJar(scratch.resolve("new.jar"));
    var options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setIncludeSynthetic(true);
    options.setNoAnnotations(true);
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(beforeLibraries(oldJar));
    options.setNewClassPath(beforeLibraries(newJar));
    var api = new HashSet<>(BaselineWriter.publicTypes(older));
    return new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(oldJar.toFile(), "old"),
                new JApiCmpArchive(newJar.toFile(), "new"))
            .stream()
            .filter(type -> api.contains(type.getFullyQualifiedName().replace('.', '/')))
            .flatMap(type -> of(type, older, newer).stream())
            .distinct()
            .sorted()
            .toList();
  }

  private static List<String> beforeLibraries(Path jar) {
    var libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
    return Stream.concat(Stream.of(jar.toString()), libraries).toList();
  }

  private static List<String> of(JApiClass type, ClassFiles older, ClassFiles newer) {
    String name = type.getFullyQualifiedName();
    String path = name.replace('.', '/');
    var found = new ArrayList<String>();
    // japicmp does not notice that a type has become sealed.
    if (type.getNewClass().isPresent() && newer.isClosed(path) && !older.isClosed(path)) {
      found.add(name + ": " + JApiCompatibilityChangeType.CLASS_NOW_NOT_EXTENDABLE);
    }
    // Nor that the components of a record have changed, which breaks record patterns.
    if (newer.byName().containsKey(path) && "java/lang/Record".equals(older.type(path).superName)) {
      String before = shape(older.type(path));
      String after = shape(newer.type(path));
      if (!before.equals(after)) {
        found.add(name + ": RECORD_COMPONENTS_CHANGED " + before + " -> " + after);
      }
    }
    add(name, type, found);
    add(name, type.getSuperclass(), found);
    type.getInterfaces()
        .forEach(i -> add(name + " implements " + i.getFullyQualifiedName(), i, found));
    type.getFields().forEach(field -> add(name + "." + field.getName(), field, found));
    for (var constructor : type.getConstructors()) {
      addBehavior(name + parameters(constructor), constructor, found);
    }
    for (var method : type.getMethods()) {
      String member = name + "." + method.getName() + parameters(method);
      // japicmp objects to these even if no class outside Ordeal can lack the method.
      boolean needsNoOverride =
          method.getAbstractModifier().getNewModifier().orElse(null) != AbstractModifier.ABSTRACT
              || older.isClosed(path);
      if (needsNoOverride) {
        method.getCompatibilityChanges().removeIf(change -> NEW_METHOD.contains(change.getType()));
      }
      addBehavior(member, method, found);
      add(member, method.getReturnType(), found);
    }
    type.getGenericTemplates().forEach(template -> add(name, template, found));
    return found;
  }

  /** The names suffice, because japicmp compares the types of their accessors. */
  private static String shape(ClassNode type) {
    return Stream.ofNullable(type.recordComponents)
        .flatMap(List::stream)
        .map(component -> component.name)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static void addBehavior(String name, JApiBehavior behavior, List<String> found) {
    add(name, behavior, found);
    behavior.getGenericTemplates().forEach(template -> add(name, template, found));
    behavior.getParameters().forEach(parameter -> add(name, parameter, found));
  }

  private static void add(String name, JApiCompatibility element, List<String> found) {
    element.getCompatibilityChanges().stream()
        .filter(change -> !change.isSourceCompatible() || !change.isBinaryCompatible())
        .forEach(change -> found.add(name + ": " + change.getType()));
  }

  private static String parameters(JApiBehavior behavior) {
    return behavior.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
