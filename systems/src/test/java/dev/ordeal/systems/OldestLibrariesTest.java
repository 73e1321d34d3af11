package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal uses only classes and members that exist in the oldest supported versions of
 * its libraries. A user's project may pin those versions, and a missing method would fail its
 * trials with {@code NoSuchMethodError}. The build copies the oldest versions to {@code
 * target/oldest}.
 */
@Tag("ci")
class OldestLibrariesTest {
  private static final Path OLDEST = Path.of("target/oldest");

  /** The packages of the libraries that a user's project may pin. */
  private static final List<String> PINNED =
      List.of(
          "com.google.gson.",
          "org.jgrapht.",
          "org.junit.",
          "org.testcontainers.",
          "com.github.dockerjava.",
          "picocli.");

  /** The one class that handles an old library itself, by catching the linkage error. */
  private static final String DOES_WITHOUT = "dev.ordeal.harness.junit.AttachedPage";

  private static URLClassLoader old;

  @BeforeAll
  static void the_oldest_libraries_come_first() throws IOException {
    var urls = new ArrayList<URL>();
    try (Stream<Path> jars = Files.list(OLDEST)) {
      for (Path jar : jars.toList()) {
        urls.add(jar.toUri().toURL());
      }
    }
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    old = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  @AfterAll
  static void close() throws IOException {
    old.close();
  }

  @Test
  void what_we_call_is_in_the_oldest_supported_libraries() {
    var missing = new TreeSet<String>();
    for (JavaClass ours : ours()) {
      for (var dependency : ours.getDirectDependenciesFromSelf()) {
        var type = dependency.getTargetClass().getBaseComponentType();
        if (isPinned(type) && inOld(type).isEmpty()) {
          missing.add(type.getName() + ", which " + ours.getName() + " needs");
        }
      }
      for (var access : ours.getAccessesFromSelf()) {
        var target = access.getTarget();
        if (isPinned(target.getOwner()) && !isInOld(target)) {
          missing.add(target.getFullName() + ", which " + ours.getName() + " calls");
        }
      }
    }
    assertThat(missing).as("in newer versions only").isEmpty();
  }

  private static Iterable<JavaClass> ours() {
    var classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.ordeal")
            .that(JavaClass.Predicates.resideOutsideOfPackages("dev.ordeal.systems.."))
            .that(DescribedPredicate.not(HasName.Predicates.name(DOES_WITHOUT)));
    assertThat(classes).hasSizeGreaterThan(100);
    return classes;
  }

  private static boolean isPinned(JavaClass type) {
    return PINNED.stream().anyMatch(type.getName()::startsWith);
  }

  private static boolean isInOld(AccessTarget target) {
    return inOld(target.getOwner()).stream().anyMatch(type -> declares(type, target));
  }

  /**
   * Returns the old version of a class with all its supertypes, or an empty list if it does not
   * exist.
   */
  private static List<Class<?>> inOld(JavaClass type) {
    var all = new ArrayList<Class<?>>();
    try {
      all.add(Class.forName(type.getName(), false, old));
    } catch (ClassNotFoundException missing) {
      return all;
    }
    for (int i = 0; i < all.size(); i++) {
      all.addAll(Arrays.asList(all.get(i).getInterfaces()));
      if (all.get(i).getSuperclass() != null) {
        all.add(all.get(i).getSuperclass());
      }
    }
    all.add(Object.class);
    return all;
  }

  private static boolean declares(Class<?> type, AccessTarget target) {
    if (target instanceof CodeUnitAccessTarget call) {
      return Stream.concat(
              Arrays.stream(type.getDeclaredMethods()),
              Arrays.stream(type.getDeclaredConstructors()))
          .anyMatch(one -> is(one, call));
    }
    return Arrays.stream(type.getDeclaredFields())
        .map(Field::getName)
        .anyMatch(target.getName()::equals);
  }

  private static boolean is(Executable one, CodeUnitAccessTarget call) {
    var name = one instanceof Method ? one.getName() : "<init>";
    var result = one instanceof Method method ? method.getReturnType().getName() : "void";
    return name.equals(call.getName())
        && result.equals(call.getRawReturnType().getName())
        && Arrays.stream(one.getParameterTypes())
            .map(Class::getName)
            .toList()
            .equals(call.getRawParameterTypes().stream().map(JavaClass::getName).toList());
  }
}
