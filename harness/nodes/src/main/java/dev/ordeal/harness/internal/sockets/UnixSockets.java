package dev.ordeal.harness.internal.sockets;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringTokenizer;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Unix domain sockets of a node. A path outside its own file system is that on the host, or
 * begins with the name of a volume.
 *
 * @param accepted the paths at which a process has a client
 * @param listening the paths at which other nodes could connect
 * @param mounts the sources of a container's mounts
 */
record UnixSockets(List<String> accepted, List<String> listening, List<String> mounts) {
  static final UnixSockets NONE = new UnixSockets(List.of(), List.of(), List.of());

  /** A connected socket with a path. Only the server's end has one. */
  private static final Pattern ACCEPTED = Pattern.compile("(?:\\S+ +){4}0001 03 +(\\d+) (.+)");

  /** A socket that listens, or that receives datagrams in a file. */
  private static final Pattern LISTENING =
      Pattern.compile("(?:\\S+ +){3}(?:00010000 \\S+|\\S+ 0002(?!.* @)) \\S+ +(\\d+) (.+)");

  /** The socket for the diagnostic commands of a JVM. */
  private static final String ATTACH = "/.java_pid";

  /** Returns the lines of proc(5) that have a path, which is their eighth column. */
  static List<String> named(List<String> table) {
    return table.stream().filter(row -> new StringTokenizer(row, " ").countTokens() > 7).toList();
  }

  /** Returns the sockets in lines of proc(5) whose keys pass a test. */
  static UnixSockets ofProcess(List<String> table, LongPredicate isOwn, Path workingDirectory) {
    return new UnixSockets(
        accepted(table, isOwn).toList(),
        paths(table, LISTENING, isOwn)
            .map(path -> isLocal(path) ? path : workingDirectory + "/" + path)
            .toList(),
        List.of());
  }

  /** Returns the paths of the server's ends, in lines of proc(5), whose keys pass a test. */
  static Stream<String> accepted(List<String> table, LongPredicate isWanted) {
    return paths(table, ACCEPTED, isWanted);
  }

  /**
   * Returns a container's listening sockets that lie in its mounts.
   *
   * @param mounts the source of each mount, by its path in the container
   */
  static UnixSockets ofContainer(List<String> table, Map<String, String> mounts) {
    var shared = new ArrayList<String>();
    paths(table, LISTENING, any -> true)
        .map(UnixSockets::real)
        .forEach(path ->
            mounts.forEach((destination, source) -> {
              if (contains(real(destination), path)) {
                shared.add(source + path.substring(real(destination).length()));
              }
            }));
    return new UnixSockets(List.of(), shared, List.copyOf(mounts.values()));
  }

  private static Stream<String> paths(List<String> table, Pattern kind, LongPredicate isOwn) {
    return table.stream()
        .map(kind::matcher)
        .filter(Matcher::matches)
        .filter(row -> isOwn.test(Long.parseLong(row.group(1))))
        .map(row ->
            new String(row.group(2).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
        .filter(path -> !path.contains(ATTACH));
  }

  /** In Linux images, {@code /var/run} is a link to {@code /run}. */
  private static String real(String path) {
    return path.replaceFirst("^/var(?=/run(/|$))", "");
  }

  private static boolean contains(String folder, String path) {
    return (path + "/").startsWith(folder + "/");
  }

  private static boolean isLocal(String path) {
    return path.startsWith("/") || path.startsWith("@");
  }

  /** Returns the paths at which a process of this machine could connect. */
  Stream<String> local() {
    return listening.stream().filter(UnixSockets::isLocal);
  }

  /** Returns a socket of the receiver that has a client, or that this container has mounted. */
  Optional<String> to(UnixSockets receiver) {
    var mounted =
        receiver.listening.stream()
            .filter(path -> mounts.stream().anyMatch(mount -> contains(mount, path)));
    return Stream.concat(receiver.accepted.stream(), mounted).sorted().findFirst();
  }
}
