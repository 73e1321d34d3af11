package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.internal.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A standard output or standard error of a node's process that is not seen to go straight to the
 * node's log. Its lines may stay in a buffer, or end up elsewhere.
 *
 * @param hiddenOwner the {@code uid:gid} of a process that could not be inspected
 * @param description what was observed, as a clause
 */
public record Redirection(String pid, Optional<String> hiddenOwner, String description) {
  /** The result of a measurement that has failed. */
  public static final List<Redirection> UNKNOWN =
      List.of(
          new Redirection(
              "", Optional.empty(), "Ordeal could not see where the output of its processes goes"));

  /** A helper that exits within this time, such as that of {@code $(date)}, is not a server. */
  private static final Duration HELPER_LIFETIME = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(100);

  /**
   * Returns the command whose output {@link #parse} reads.
   *
   * @param sink the terminal or file that feeds the log
   * @param pids the node's processes, or none for all those of a container
   */
  public static List<String> command(String sink, Collection<?> pids) {
    var words = new ArrayList<>(List.of("sh", "-c", script(), "sh", sink));
    pids.forEach(pid -> words.add(pid.toString()));
    return words;
  }

  /** Returns the shell script of {@link #command}. */
  public static String script() {
    try (var script = Redirection.class.getResourceAsStream("redirections.sh")) {
      return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the redirections in the standard output of {@link #command}. */
  public static List<Redirection> parse(String output) {
    return output
        .lines()
        .map(line -> line.split(" ", 3))
        .filter(row -> row.length == 3)
        .map(row ->
            new Redirection(row[0], Optional.of(row[1]).filter(id -> !id.equals("-")), row[2]))
        .toList();
  }

  /** Returns a redirection whose process does not soon exit, if there is one. */
  public static Optional<Redirection> lasting(Supplier<List<Redirection>> measure) {
    var left = new ArrayList<>(measure.get());
    long began = System.nanoTime();
    for (boolean isLast = false; !left.isEmpty() && !isLast; ) {
      Waiting.pause(POLL);
      isLast = System.nanoTime() - began > HELPER_LIFETIME.toNanos();
      left.retainAll(measure.get());
    }
    return left.stream().findFirst();
  }
}
