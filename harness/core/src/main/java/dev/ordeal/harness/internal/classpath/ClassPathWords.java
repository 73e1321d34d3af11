package dev.ordeal.harness.internal.classpath;

import dev.ordeal.harness.internal.CacheFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the {@code java} arguments for a class path of any length. */
public final class ClassPathWords {
  /** Windows limits a whole command line to 32,767 characters. Half is left for other arguments. */
  private static final int WORD_MAX = 16_000;

  private static final Pattern OWN_FILE = Pattern.compile("@.*classpath-[\\w-]{36}.words");

  private ClassPathWords() {}

  /**
   * Returns {@code -cp} and the class path, or an {@code @argfile} if the class path is too long.
   */
  public static List<String> of(String classPath) {
    return of(classPath, CacheFolder.path());
  }

  static List<String> of(String classPath, Path cache) {
    return classPath.length() <= WORD_MAX
        ? List.of("-cp", classPath)
        : List.of("@" + file(quoted(classPath), cache));
  }

  /** Returns a command in which an argument file of this class is replaced by its words. */
  public static List<String> expanded(List<String> command) {
    return command.stream()
        .flatMap(word -> OWN_FILE.matcher(word).matches() ? read(word) : Stream.of(word))
        .toList();
  }

  private static Stream<String> read(String word) {
    try {
      String text = Files.readString(Path.of(word.substring(1)), nativeCharset());
      String quoted = text.substring(text.indexOf('"') + 1, text.lastIndexOf('"'));
      return Stream.of("-cp", quoted.replaceAll("\\\\(.)", "$1"));
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot read the argument file " + word, failure);
    }
  }

  /** The launcher reads an argument file in the platform's native encoding. */
  private static Charset nativeCharset() {
    return Charset.forName(System.getProperty("sun.jnu.encoding"));
  }

  private static String quoted(String classPath) {
    return "-cp \"" + classPath.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n";
  }

  /** The file gets its own folder in the cache, because unused folders there are cleaned up. */
  private static Path file(String text, Path cache) {
    var name = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    var folder = cache.resolve("classpath-" + name);
    var file = folder.resolve("words");
    try {
      Files.createDirectories(folder);
      // The name identifies the text. Windows cannot replace the file while a JVM reads it.
      if (!Files.exists(file)) {
        var draft = Files.createTempFile(folder, "words", ".tmp");
        Files.writeString(draft, text, nativeCharset());
        Files.move(
            draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      }
      Files.setLastModifiedTime(folder, FileTime.from(Instant.now()));
      return file;
    } catch (IOException failure) {
      throw new UncheckedIOException(
          "a class path of "
              + text.length()
              + " characters needs an argument file, but "
              + file
              + " cannot be written: "
              + failure
              + "; choose another folder with -Dordeal.cache=DIR",
          failure);
    }
  }
}
