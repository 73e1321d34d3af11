package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Removes this machine's name from keys, because workers often name themselves after it. */
record HostName(Pattern segments) {
  static final HostName LOCAL = of(local());

  /** Matches the name with or without its domain, as whole segments of a key. */
  static HostName of(String name) {
    String forms = Pattern.quote(name) + "|" + Pattern.quote(name.split("\\.", -1)[0]);
    return new HostName(
        Pattern.compile(name.isEmpty() ? "(?!)" : "(?<![^/:.])(?:" + forms + ")(?![^/:.])"));
  }

  /** {@code InetAddress.getLocalHost} could block the proxy's thread on a DNS lookup. */
  private static String local() {
    try (var output = new ProcessBuilder("hostname").start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.ISO_8859_1).strip();
    } catch (IOException noProgram) {
      return System.getenv().getOrDefault("HOSTNAME", "");
    }
  }

  String replacedIn(String key) {
    return segments.matcher(key).replaceAll("0");
  }
}
