package dev.ordeal.harness.internal.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.cluster.HostPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Runs SQL as the superuser of a built-in PostgreSQL. */
public record PostgresAdmin(HostPort server) {
  public static final String USER = "ordeal_admin";

  /** Any user can read a command line, so a node may get this only in its environment. */
  public static final String PASSWORD = UUID.randomUUID().toString();

  /** The clients own the database. Their search path would run their functions as the superuser. */
  private static final String STARTUP =
      String.join(
          "\0",
          "\0\3\0\0user",
          USER,
          "database\0postgres",
          "search_path\0pg_catalog",
          "default_transaction_read_only\0off",
          "\0");

  /** The codes of the server's authentication messages. */
  private static final int SASL = 10;

  private static final int SASL_CONTINUE = 11;

  /** Returns what the server stores in place of the password. */
  public static String verifier() {
    return new Scram(PASSWORD).verifier();
  }

  /**
   * Returns the cells of a query's rows as text, in which {@code NULL} is empty.
   *
   * @throws java.io.UncheckedIOException if the server is down, is starting, or returns an error
   */
  public List<String> query(String sql) {
    return send(Wire.QUERY_TIMEOUT, sql);
  }

  /** Runs statements, each in a transaction of its own. It throws as {@link #query} does. */
  public void run(String... statements) {
    send(Wire.COMMAND_TIMEOUT, statements);
  }

  private List<String> send(Duration timeout, String... statements) {
    return Wire.call(
        server,
        timeout,
        (in, out) -> {
          write(out, "", STARTUP);
          List<String> cells = results(in, out);
          for (String statement : statements) {
            write(out, "Q", statement + "\0");
            cells = results(in, out);
          }
          write(out, "X", "");
          return cells;
        });
  }

  private static void write(OutputStream out, String type, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    int length = Integer.BYTES + bytes.length;
    var message = ByteBuffer.allocate(type.length() + length);
    out.write(message.put(type.getBytes(UTF_8)).putInt(length).put(bytes).array());
  }

  /** Reads the messages up to the next ReadyForQuery, and responds to those that authenticate. */
  private static List<String> results(DataInputStream in, OutputStream out) throws IOException {
    var cells = new ArrayList<String>();
    var scram = new Scram(PASSWORD);
    while (true) {
      byte type = in.readByte();
      var body = new byte[in.readInt() - Integer.BYTES];
      in.readFully(body);
      switch (type) {
        case 'E' -> throw new IOException(new String(body, UTF_8).replace('\0', ' ').strip());
        case 'R' -> authenticate(ByteBuffer.wrap(body), scram, out);
        case 'D' -> addRow(ByteBuffer.wrap(body), cells);
        case 'Z' -> {
          return cells;
        }
        default -> {}
      }
    }
  }

  private static void authenticate(ByteBuffer request, Scram scram, OutputStream out)
      throws IOException {
    switch (request.getInt()) {
      case SASL -> {
        String first = scram.firstMessage();
        write(out, "p", "SCRAM-SHA-256\0" + "\0\0\0" + (char) first.length() + first);
      }
      case SASL_CONTINUE -> write(out, "p", scram.finalMessage(UTF_8.decode(request).toString()));
      default -> {}
    }
  }

  private static void addRow(ByteBuffer row, List<String> cells) {
    for (int left = row.getShort(); left > 0; left--) {
      var cell = new byte[Math.max(0, row.getInt())];
      row.get(cell);
      cells.add(new String(cell, UTF_8));
    }
  }
}
