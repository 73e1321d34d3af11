package dev.ordeal.checkers.internal.events;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The timeout settings of well-known clients, from {@code timeouts.txt}. They are only hints. */
public final class TimeoutSettings {
  private static final String ANY_JVM = "jvm";
  private static final String ANY_PROGRAM = "any";

  private record Row(List<String> protocols, String client, String setting) {}

  private static final List<Row> ROWS = read();

  private TimeoutSettings() {}

  private static List<Row> read() {
    try (var in =
        Objects.requireNonNull(TimeoutSettings.class.getResourceAsStream("timeouts.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" \\| ", -1))
          .map(cells -> new Row(List.of(cells[0].split(" ", -1)), cells[1], cells[2]))
          .toList();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Returns the client in some stack frames. If the link's protocol is unknown, as under TLS, it
   * may be any.
   *
   * @param frames lines of a thread dump
   */
  public static Optional<String> clientIn(String frames, String protocol) {
    boolean isKnown = ROWS.stream().anyMatch(row -> row.protocols.contains(protocol));
    return ROWS.stream()
        .filter(row -> !isKnown || row.protocols.contains(protocol))
        .map(Row::client)
        .filter(client -> !client.equals(ANY_JVM) && !client.equals(ANY_PROGRAM))
        .filter(client -> frames.contains("\tat " + client))
        .findFirst();
  }

  /** Returns what to set. Only a thread dump shows that the caller is a JVM. */
  public static String of(EndedCall ended) {
    boolean isJvm = ended.areThreadsKnown() || ended.thread().isPresent();
    String program = isJvm ? ANY_JVM : ANY_PROGRAM;
    return ROWS.stream()
        .filter(row ->
            ended.client().equals(Optional.of(row.client))
                || (row.client.equals(program) && row.protocols.contains(ended.call().protocol())))
        .findFirst()
        .map(Row::setting)
        .orElse("a timeout in the client");
  }
}
