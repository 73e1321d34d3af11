package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.classpath.ArtifactParts;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.ExecutableJar;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.classpath.ProgramClassPath;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.images.JavaImageBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A container image that is built locally from a Java program. {@link #of(Class)} and {@link #jar}
 * need no further settings, and the command of their containers is the program's arguments. With
 * {@link #holding} and {@link #of(List)}, the command begins with the main class.
 *
 * <p>By default the image has no base image. It contains a runtime linked from the current JDK, so
 * nothing is pulled. If the engine cannot run that JDK, as on macOS and Windows, or if the JDK
 * cannot be linked, the image is built on {@code eclipse-temurin:<version>-jre} instead, with the
 * current JDK's feature version. An image is named by a hash of its contents, built on first use
 * and then reused. It has an empty folder {@code /data} for the node's durable data.
 *
 * <p>The names begin with {@code localhost/ordeal/}, and are never pulled. The linked runtime can
 * load JNI libraries such as those of zstd, Snappy and LZ4.
 *
 * @param classPath the directories and jars to include
 * @param modules the modules of the linked runtime
 * @param base a base image to use instead of the linked runtime; it must have {@code java} on its
 *     path
 * @param options the JVM options
 * @param mainClass the class to run, or empty if a container's command names it
 */
public record JavaImage(
    List<Path> classPath,
    SortedSet<String> modules,
    Optional<String> base,
    List<String> options,
    Optional<String> mainClass) {
  /** Creates an image definition with immutable copies of the collections. */
  public JavaImage {
    classPath = List.copyOf(classPath);
    modules = Collections.unmodifiableSortedSet(new TreeSet<>(modules));
    options = List.copyOf(options);
  }

  /**
   * Returns an image that runs a main class from the class path of this JVM. As in a deployment,
   * test classes are left out, unless the main class is one of them. The runtime has all modules of
   * a JRE, and the heap has 256 MiB.
   */
  public static JavaImage of(Class<?> mainClass) {
    var classPath =
        ClassPathEntries.of(ProgramClassPath.of(mainClass.getName(), mainClass.getClassLoader()));
    return application(classPath.stream().filter(Files::exists).toList(), mainClass.getName());
  }

  /**
   * Returns an image that runs an executable jar, such as that of a Spring Boot application. It
   * includes the libraries that the jar's {@code Class-Path} names by relative paths. The runtime
   * has all modules of a JRE, and the heap has 256 MiB.
   *
   * @throws IllegalArgumentException if the jar has not been built, or has no {@code Main-Class}
   */
  public static JavaImage jar(Path jar) {
    var executable = ExecutableJar.of(jar);
    return application(List.of(executable.file()), executable.mainClass());
  }

  private static JavaImage application(List<Path> classPath, String mainClass) {
    var options = new ArrayList<>(HelperJvm.SMALL);
    options.addAll(List.of("-Xmx256m", "-Xss1m"));
    return new JavaImage(
        classPath,
        JavaImageBuilder.jreModules(),
        Optional.empty(),
        options,
        Optional.of(mainClass));
  }

  /**
   * Returns an image of the given directories and jars. By default, it has the modules {@code
   * java.base}, {@code java.instrument}, {@code java.logging} and {@code jdk.unsupported}, and JVM
   * options for a fast start and a 64 MiB heap.
   */
  public static JavaImage of(List<Path> classPath) {
    var defaults = JavaImageBuilder.of(classPath);
    return new JavaImage(
        classPath, defaults.modules(), defaults.base(), defaults.options(), Optional.empty());
  }

  /**
   * Returns an image of the directories and jars from which the given classes were loaded. A class
   * of Ordeal brings all parts of its artifact.
   *
   * @throws IllegalArgumentException if a class belongs to the JDK
   */
  public static JavaImage holding(Class<?>... classes) {
    return of(
        Arrays.stream(classes)
            .flatMap(type -> ArtifactParts.around(type, JavaImageBuilder.source(type)))
            .distinct()
            .toList());
  }

  /**
   * Returns a copy without the given test-only libraries.
   *
   * @param libraries the jar names without their versions, such as {@code h2}
   * @throws IllegalArgumentException if a library is not on the class path
   */
  public JavaImage without(String... libraries) {
    var left = ClassPathEntries.join(classPath);
    for (String library : libraries) {
      left = ProgramClassPath.without(library, left);
    }
    return new JavaImage(ClassPathEntries.of(left), modules, base, options, mainClass);
  }

  /** Returns a copy whose linked runtime has additional modules, such as {@code java.sql}. */
  public JavaImage modules(String... more) {
    var all = new TreeSet<>(modules);
    all.addAll(List.of(more));
    return new JavaImage(classPath, all, base, options, mainClass);
  }

  /**
   * Returns a copy that uses a base image with a Java runtime, such as {@code
   * eclipse-temurin:17-jre}, instead of a linked runtime.
   */
  public JavaImage onBase(String image) {
    return new JavaImage(classPath, modules, Optional.of(image), options, mainClass);
  }

  /**
   * Returns a copy with the given JVM options, which replace the default options for a fast start
   * and a small heap.
   */
  public JavaImage options(String... options) {
    return new JavaImage(classPath, modules, base, List.of(options), mainClass);
  }

  /**
   * Builds the image, unless the engine already has it.
   *
   * @return the name of the image
   * @throws SetupFailure if the image cannot be built
   */
  public String build() {
    return builder().build(Engine.find());
  }

  JavaImageBuilder builder() {
    return new JavaImageBuilder(classPath, modules, base, options, mainClass);
  }
}
