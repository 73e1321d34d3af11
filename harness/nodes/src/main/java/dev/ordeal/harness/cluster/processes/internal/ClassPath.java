package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.Checksum;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.FolderJar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Computes fingerprints of class paths and packs their directories into jars. */
public final class ClassPath {
  /** The fixed modification time of all jars. A JVM rejects an archive if a jar's time changed. */
  private static final FileTime EPOCH = FileTime.fromMillis(1_000_000_000_000L);

  /** The options that name further jars whose classes a JVM archives. */
  private static final Pattern PATH_OPTION =
      Pattern.compile("(?m)^(?:(?:-p|--module-path)[=\\n]|-Xbootclasspath/a:)(.+)");

  /** The hashes of this JVM's own class path, which cannot be rebuilt while it runs. */
  private static final Map<Path, String> OWN = new ConcurrentHashMap<>();

  private ClassPath() {}

  /**
   * Returns a fingerprint of all inputs of an archive, in the form {@code PROGRAM-CONTENT}. The
   * first part does not change when the program is recompiled or its libraries are upgraded.
   */
  public static String fingerprint(String mainClass, List<String> flags, String classPath)
      throws IOException {
    var program = sha256();
    add(program, mainClass + flags);
    var content = sha256();
    add(content, System.getProperty("java.vm.version") + System.getProperty("java.home"));
    for (Path entry : ClassPathEntries.of(classPath)) {
      if (Files.isDirectory(entry)) {
        add(program, entry.toString());
      }
      add(content, hash(entry));
    }
    for (var option : PATH_OPTION.matcher(String.join("\n", flags)).results().toList()) {
      for (Path entry : ClassPathEntries.of(option.group(1))) {
        add(content, hash(entry));
      }
    }
    return hex(program, 6) + "-" + hex(content, 12);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static String hex(MessageDigest digest, int bytes) {
    return HexFormat.of().formatHex(digest.digest(), 0, bytes);
  }

  private static String hash(Path entry) throws IOException {
    String hash = OWN.get(entry);
    if (hash == null) {
      hash = hashOfContent(entry);
      if (ClassPathEntries.of(System.getProperty("java.class.path", "")).contains(entry)) {
        OWN.put(entry, hash);
      }
    }
    return hash;
  }

  /** The time of a jar counts too, because the JVM rejects an archive if that has changed. */
  private static String hashOfContent(Path entry) throws IOException {
    var digest = sha256();
    add(digest, entry.toString());
    if (Files.isDirectory(entry)) {
      for (Path file : files(entry)) {
        add(digest, entry.relativize(file).toString());
        digest.update(Files.readAllBytes(file));
      }
    }
    for (Path jar : ClassPathEntries.withLibraries(entry)) {
      if (Files.isRegularFile(jar)) {
        add(digest, Checksum.of(jar) + " " + Files.getLastModifiedTime(jar));
      }
    }
    return hex(digest, 12);
  }

  private static void add(MessageDigest digest, String text) {
    digest.update((text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private static List<Path> files(Path folder) throws IOException {
    try (var all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Packs each directory entry at index i into {@code <i>.jar}. The output is reproducible. */
  static void pack(List<Path> entries, Path into) throws IOException {
    for (int i = 0; i < entries.size(); i++) {
      if (Files.isDirectory(entries.get(i))) {
        var unfinished = Files.createTempFile(into, "jar", ".tmp");
        FolderJar.write(entries.get(i), Files.newOutputStream(unfinished));
        Files.setLastModifiedTime(unfinished, EPOCH);
        var jar = into.resolve(i + ".jar");
        Files.move(unfinished, jar, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
