package dev.ordeal.harness.internal.containers.compose;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/**
 * A secret or a config of a service. As in Compose, one from a file is mounted read-only, and any
 * other is written into the container.
 *
 * @param use the service's reference to it
 * @param definition its entry at the top of the Compose file
 */
record ComposeFile(boolean isSecret, Setting use, Setting definition) {
  private static final int READABLE = 0444;

  /** A larger file is a key store or the like, which no log shows. */
  private static final int PASSWORD_BYTES_MAX = 1024;

  /** Returns the secrets and configs of a service. */
  static List<ComposeFile> of(Setting project, Setting service) {
    return Stream.of("secrets", "configs")
        .flatMap(kind ->
            service.get(kind).items().stream()
                .map(use ->
                    new ComposeFile(
                        kind.equals("secrets"),
                        use,
                        project.get(kind).get(use.get("source").required()))))
        .toList();
  }

  /** Returns its path in the container. */
  String target() {
    String target = use.get("target").text().orElseGet(use.get("source")::required);
    return target.startsWith("/") ? target : (isSecret ? "/run/secrets/" : "/") + target;
  }

  /** Returns its path on this machine, unless its content has another origin. */
  Optional<String> source() {
    return definition.get("file").text();
  }

  /** Writes the content into a container, unless it is mounted, and keeps a secret out of logs. */
  void addTo(GenericContainer<?> container, ComposeCli cli) {
    String content =
        source().map(Path::of).map(ComposeFile::password).orElseGet(() -> content(cli));
    if (isSecret && !content.isBlank()) {
      Secrets.rememberValue(content);
    }
    if (source().isEmpty()) {
      container.withCopyToContainer(
          new Content(content.getBytes(StandardCharsets.UTF_8)), target());
    }
  }

  private static String password(Path file) {
    try {
      return Files.size(file) > PASSWORD_BYTES_MAX ? "" : Files.readString(file);
    } catch (IOException noText) {
      return "";
    }
  }

  private String content(ComposeCli cli) {
    var variable = definition.get("environment").text();
    if (variable.isEmpty()) {
      return definition.get("content").text().orElse("");
    }
    return cli.variable(variable.get())
        .orElseThrow(() ->
            new SetupFailure(
                "%s needs the variable %s, which is not set: pass it to Compose.environment"
                    .formatted(definition.path(), variable.get())));
  }

  /** Testcontainers' own implementations cannot set the owner of a file. */
  private final class Content implements Transferable {
    private final byte[] bytes;

    Content(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public long getSize() {
      return bytes.length;
    }

    @Override
    public void transferTo(TarArchiveOutputStream tar, String destination) {
      var entry = new TarArchiveEntry(destination);
      entry.setSize(bytes.length);
      // Compose prints a mode as a decimal number, or as octal digits after a zero.
      entry.setMode(use.get("mode").text().map(Integer::decode).orElse(READABLE));
      entry.setIds(id("uid"), id("gid"));
      try {
        tar.putArchiveEntry(entry);
        tar.write(bytes);
        tar.closeArchiveEntry();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    private int id(String key) {
      return use.get(key).text().map(Integer::parseInt).orElse(0);
    }
  }
}
