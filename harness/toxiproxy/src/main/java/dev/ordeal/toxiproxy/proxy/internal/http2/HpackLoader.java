package dev.ordeal.toxiproxy.proxy.internal.http2;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Loads Apache HttpCore from the jars that are resources of this package. The library is on no
 * class path, so it cannot conflict with a version that the user's project has.
 */
final class HpackLoader extends ClassLoader {
  private static final List<String> JARS = List.of("httpcore5.jar", "httpcore5-h2.jar");
  private static final String ADAPTER = "HttpCoreHpack";
  private static final String SUFFIX = ".class";
  private static final HpackLoader INSTANCE = new HpackLoader();

  private final String adapter = Hpack.class.getPackageName() + "." + ADAPTER;
  private final Map<String, byte[]> classFiles = new HashMap<>();

  private HpackLoader() {
    super("ordeal-hpack", Hpack.class.getClassLoader());
    try (InputStream in = resource(ADAPTER + SUFFIX)) {
      classFiles.put(adapter, in.readAllBytes());
      for (String jar : JARS) {
        readJar(jar);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot read the HTTP/2 library in Ordeal's jar", failure);
    }
  }

  /** Returns the compression state for one direction of a new connection. */
  static Hpack newHpack() {
    try {
      return (Hpack) INSTANCE.loadClass(INSTANCE.adapter).getConstructor().newInstance();
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("cannot load the HTTP/2 library in Ordeal's jar", failure);
    }
  }

  private static InputStream resource(String name) {
    return Objects.requireNonNull(
        Hpack.class.getResourceAsStream(name), name + " is missing: build Ordeal with Maven");
  }

  private void readJar(String name) throws IOException {
    try (var jar = new ZipInputStream(resource(name))) {
      for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
        String path = entry.getName();
        if (path.endsWith(SUFFIX)) {
          String type = path.substring(0, path.length() - SUFFIX.length()).replace('/', '.');
          classFiles.put(type, jar.readAllBytes());
        }
      }
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    byte[] file = classFiles.get(name);
    if (file == null) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded != null ? loaded : defineClass(name, file, 0, file.length);
  }
}
