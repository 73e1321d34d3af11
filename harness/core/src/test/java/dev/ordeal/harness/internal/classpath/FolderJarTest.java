package dev.ordeal.harness.internal.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderJarTest {
  @TempDir private Path folder;
  private Path classes;

  @BeforeEach
  void aFolderOfClasses() throws IOException {
    classes = folder.resolve("classes");
    Files.createDirectories(classes.resolve("com/shop/web"));
    Files.writeString(classes.resolve("com/shop/web/Cart.class"), "cart");
    Files.writeString(classes.resolve("application.properties"), "a=b");
  }

  @Test
  void package_scanning_finds_the_packages() throws IOException {
    var jar = folder.resolve("classes.jar");
    FolderJar.write(classes, Files.newOutputStream(jar));
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      assertThat(loader.getResources("com/shop/").asIterator()).toIterable().hasSize(1);
      assertThat(loader.getResources("com/shop/web").asIterator()).toIterable().hasSize(1);
      assertThat(loader.getResourceAsStream("com/shop/web/Cart.class")).hasContent("cart");
      assertThat(loader.getResourceAsStream("application.properties")).hasContent("a=b");
    }
  }

  @Test
  void the_same_files_give_the_same_bytes() throws IOException {
    var once = packed();
    Files.setLastModifiedTime(classes.resolve("com"), FileTime.fromMillis(0));
    Files.setLastModifiedTime(classes.resolve("application.properties"), FileTime.fromMillis(0));
    assertThat(packed()).isEqualTo(once);
  }

  private byte[] packed() throws IOException {
    var bytes = new ByteArrayOutputStream();
    FolderJar.write(classes, bytes);
    return bytes.toByteArray();
  }
}
