package dev.ordeal.harness.internal.containers.sidecars;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.results.internal.environment.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The recipe for the image of a {@link Sidecar}, which needs bash and iptables. The image is built
 * from this machine's programs if the engine can run them, so that nothing is pulled. Otherwise the
 * programs are installed on Alpine Linux.
 *
 * @param files the files of this machine to copy, by their absolute paths in the image
 */
public record SidecarImage(String dockerfile, SortedMap<String, Path> files) {
  /** The system property that names a ready-made image. */
  public static final String SETTING = Setting.PACKETS_IMAGE.property();

  private static final String BASE = "alpine:3.22";
  private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");

  /** The iptables extensions that Ordeal's rules use. iptables loads them at run time. */
  private static final List<String> EXTENSIONS =
      List.of("libxt_standard", "libxt_tcp", "libxt_udp", "libipt_icmp", "libipt_REJECT");

  /** Returns the name of an image on the engine, which is pulled or built if necessary. */
  static synchronized String on(Engine engine) {
    var images = new Images(engine);
    var chosen = Setting.PACKETS_IMAGE.find().orElse("");
    if (!chosen.isBlank()) {
      return images.require(chosen);
    }
    var info = engine.call("describing itself", () -> engine.client().infoCmd().exec());
    var architecture = Architecture.named(String.valueOf(info.getArchitecture()));
    try {
      return fromHost(Platform.current(), architecture)
          .orElseGet(() -> onBase(images, images.require(BASE)))
          .build(images);
    } catch (IOException | SetupFailure failure) {
      throw new SetupFailure(
          "cannot build the image of the network sidecars for packets() ("
              + failure.getMessage()
              + "): name an image that has bash and iptables with -D"
              + SETTING,
          failure);
    }
  }

  /** The comment makes the hash of the recipe depend on the content of the base. */
  private static SidecarImage onBase(Images images, String base) {
    return new SidecarImage(
        "# "
            + images.id(base)
            + "\nFROM "
            + base
            + "\nRUN apk add --no-cache bash iptables iptables-legacy\n",
        new TreeMap<>());
  }

  /** Returns a recipe that copies the host's programs, or empty if the engine cannot run them. */
  static Optional<SidecarImage> fromHost(Platform host, Architecture engine) throws IOException {
    if (!host.isLinux()
        || host.architecture() != engine
        || !host.missing("bash", "iptables-restore", "ldd").isEmpty()) {
      return Optional.empty();
    }
    var files = new TreeMap<String, Path>();
    files.put("/bin/bash", host.program("bash").orElseThrow());
    for (String variant : List.of("iptables", "iptables-nft", "iptables-legacy")) {
      for (String name : List.of(variant + "-restore", variant + "-save")) {
        host.program(name).ifPresent(program -> files.put("/bin/" + name, program));
      }
    }
    libraries(host, files).forEach(library -> files.put(library.toString(), library));
    var folder = extensions(files);
    if (folder.isEmpty()) {
      return Optional.empty();
    }
    EXTENSIONS.stream()
        .map(name -> folder.get().resolve(name + ".so"))
        .filter(Files::exists)
        .forEach(file -> files.put("/xtables/" + file.getFileName(), file));
    var dockerfile = "FROM scratch\nCOPY root /\nENV PATH=/bin XTABLES_LIBDIR=/xtables\n";
    return Optional.of(new SidecarImage(dockerfile, files));
  }

  private static List<Path> libraries(Platform host, Map<String, Path> programs)
      throws IOException {
    var command = new ArrayList<>(List.of(host.program("ldd").orElseThrow().toString()));
    programs.values().forEach(program -> command.add(program.toString()));
    var text = Command.run(Duration.ofMinutes(1), command).output();
    return LIBRARY.matcher(text).results().map(found -> Path.of(found.group(1))).toList();
  }

  /** Distributions put the extensions into a folder next to libxtables. */
  private static Optional<Path> extensions(Map<String, Path> files) throws IOException {
    for (Path file : files.values()) {
      if (String.valueOf(file.getFileName()).startsWith("libxtables")) {
        return Optional.of(file.toRealPath().resolveSibling("xtables")).filter(Files::isDirectory);
      }
    }
    return Optional.empty();
  }

  private String build(Images images) throws IOException {
    var name = "localhost/ordeal/sidecar:" + hash();
    if (images.present(name)) {
      return name;
    }
    var folder = Files.createTempDirectory("ordeal-image");
    try {
      for (var file : files.entrySet()) {
        var copy = folder.resolve("root" + file.getKey());
        Files.createDirectories(copy.getParent());
        Files.copy(file.getValue(), copy);
      }
      Files.writeString(folder.resolve("Dockerfile"), dockerfile);
      images.build(name, "sidecar", folder);
    } finally {
      Folders.delete(folder);
    }
    images.clearOut("sidecar", name);
    return name;
  }

  private String hash() throws IOException {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update((dockerfile + files.keySet()).getBytes(StandardCharsets.UTF_8));
      for (Path file : files.values()) {
        digest.update(Files.readAllBytes(file));
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 12);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
