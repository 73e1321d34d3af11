package dev.ordeal.harness.internal.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.cluster.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/** Sends commands to a Redis server or to a sentinel. */
public record RedisAdmin(HostPort server) {
  private static final String PASSWORD = UUID.randomUUID().toString();

  /** The setting that declares the user of {@link #runAsAdmin}. It has only the password's hash. */
  public static final String ADMIN_SETTING =
      "user ordeal on #%s ~* &* +@all\n"
          .formatted(HexFormat.of().formatHex(Scram.sha256(PASSWORD.getBytes(UTF_8))));

  /**
   * Returns all strings and numbers of the response to a command, whose words are separated by
   * spaces. Nested arrays are flattened.
   *
   * @throws IllegalStateException if the response is an error
   */
  public List<String> query(String command) {
    return send(Wire.QUERY_TIMEOUT, command);
  }

  /** Runs a command that changes the server's configuration. It throws as {@link #query} does. */
  public void run(String command) {
    send(Wire.COMMAND_TIMEOUT, command);
  }

  /** Runs a command as the user of {@link #ADMIN_SETTING}. It throws as {@link #query} does. */
  public void runAsAdmin(String command) {
    send(Wire.COMMAND_TIMEOUT, "AUTH ordeal " + PASSWORD, command);
  }

  /** Returns whether the text of a response, such as that to {@code INFO}, has a line. */
  public boolean reports(String command, String line) {
    return query(command).stream().flatMap(String::lines).anyMatch(line::equals);
  }

  /** Returns whether the server has loaded its data. */
  public boolean isLoaded() {
    return reports("INFO persistence", "loading:0");
  }

  /** Returns whether the server is no replica. */
  public boolean isPrimary() {
    return reports("INFO replication", "role:master");
  }

  /** Returns whether the server is a replica that has its primary's data. */
  public boolean isReplicating() {
    return reports("INFO replication", "master_link_status:up");
  }

  private List<String> send(Duration timeout, String... commands) {
    return Wire.call(
        server,
        timeout,
        (in, out) -> {
          var values = new ArrayList<String>();
          for (String command : commands) {
            out.write((command + "\r\n").getBytes(UTF_8));
            read(in, commands[commands.length - 1], values);
          }
          return values;
        });
  }

  private static void read(DataInputStream in, String command, List<String> values)
      throws IOException {
    byte type = in.readByte();
    String head = line(in);
    switch (type) {
      case '-' -> throw new IllegalStateException(command + " failed: " + head);
      case '*' -> {
        for (int left = Integer.parseInt(head); left > 0; left--) {
          read(in, command, values);
        }
      }
      case '$' -> {
        if (!head.equals("-1")) {
          values.add(new String(in.readNBytes(Integer.parseInt(head)), UTF_8));
          line(in);
        }
      }
      default -> values.add(head);
    }
  }

  private static String line(DataInputStream in) throws IOException {
    var bytes = new ByteArrayOutputStream();
    for (byte next; (next = in.readByte()) != '\n'; ) {
      bytes.write(next);
    }
    return bytes.toString(UTF_8).stripTrailing();
  }
}
