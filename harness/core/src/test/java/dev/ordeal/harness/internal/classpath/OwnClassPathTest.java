package dev.ordeal.harness.internal.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnClassPathTest {
  private static final Configuration NONE = Configuration.empty();
  private static final String CLASS = OwnClassPathTest.class.getName();

  @TempDir private Path temp;
  private Path folder;

  @BeforeEach
  void aPathThatUrlsWriteOtherwise() throws IOException {
    folder = Files.createDirectory(temp.resolve("über uns"));
  }

  /** Creates a class folder with an empty class file; the class is looked up but never loaded. */
  private Path classes() throws IOException {
    var classes = folder.resolve("classes");
    var file = classes.resolve(CLASS.replace('.', '/') + ".class");
    Files.createDirectories(file.getParent());
    Files.writeString(file, "");
    return classes;
  }

  private Path jar(String name, String attribute, String value) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue(attribute, value);
    var jar = folder.resolve(name);
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  @Test
  void it_includes_modules_and_their_patches() throws IOException {
    var module = jar("shop.jar", "Automatic-Module-Name", "shop");
    var modules = NONE.resolve(ModuleFinder.of(module), ModuleFinder.ofSystem(), Set.of("shop"));
    var own =
        new OwnClassPath(
            "/m2/junit.jar",
            modules,
            List.of("-Xmx1g", "--patch-module=shop=/shop/tests" + File.pathSeparator + "/more"));
    assertThat(own.entries(Optional.empty(), null))
        .containsExactly(
            Path.of("/shop/tests").toAbsolutePath(),
            Path.of("/more").toAbsolutePath(),
            module,
            Path.of("/m2/junit.jar").toAbsolutePath());
  }

  @Test
  void a_long_class_path_is_found_in_the_manifest_of_a_jar() throws IOException {
    var classes = classes();
    var jar = jar("pathing.jar", "Class-Path", classes.toUri() + " gone.jar");
    var own = new OwnClassPath(jar.toString(), NONE, List.of());
    assertThat(own.entries(Optional.of(classes), null)).containsExactly(jar, classes);
  }

  @Test
  void it_includes_the_class_loaders_of_a_build_tool() throws IOException {
    var classes = classes();
    var library = jar("library.jar", "Some", "thing");
    URL[] urls = {classes.toUri().toURL(), library.toUri().toURL()};
    try (var loader = new URLClassLoader(urls, null)) {
      var home = OwnClassPath.home(loader, CLASS);
      assertThat(home).contains(classes);
      assertThat(new OwnClassPath("/boot.jar", NONE, List.of()).entries(home, loader))
          .containsExactly(Path.of("/boot.jar").toAbsolutePath(), classes, library);
    }
  }

  @Test
  void a_jdk_class_has_no_class_path_entry() {
    assertThat(OwnClassPath.home(null, "java.lang.String")).isEmpty();
    assertThat(OwnClassPath.home(null, "no.such.Main")).isEmpty();
  }
}
