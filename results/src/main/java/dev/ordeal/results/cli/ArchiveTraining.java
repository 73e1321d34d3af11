package dev.ordeal.results.cli;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The checks whose classes the launcher stores in its class data sharing archive. */
final class ArchiveTraining {
  private static final int SHORT = 100;
  private static final int LONG = 60_000;

  /** Whole operations with failures, whose lines are no linearization. */
  private static final String TIED =
      """
      {"client":0,"type":"ok","op":"read","result":1,"start":1,"end":1}
      {"client":0,"type":"ok","op":"cas","value":[1,2],"start":1,"end":1}
      {"client":1,"type":"ok","op":"write","value":1,"start":1,"end":1}
      {"client":1,"type":"info","op":"write","value":1,"start":1,"end":2,"error":"timeout"}
      {"client":1,"type":"fail","op":"cas","value":[3,2],"start":2,"end":3,"error":"mismatch"}
      """;

  private ArchiveTraining() {}

  /** Checks histories with equal times, with a violation, and with too many ops for a graph. */
  public static void main(String[] args) {
    var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    for (boolean isValid : new boolean[] {true, false}) {
      System.setIn(history(SHORT, 3, isValid));
      Main.run(
          out, out, "check", "-", "--model=cas-register-store", "--order=times", "--within=1m");
    }
    System.setIn(new ByteArrayInputStream(TIED.getBytes(StandardCharsets.UTF_8)));
    Main.run(out, out, "check", "-", "--model=cas-register");
    System.setIn(history(LONG, 1, true));
    Main.main(new String[] {"check", "-", "--model=register-store"});
  }

  /** Returns the JSON lines of a client that writes to two keys, and reads after each write. */
  static InputStream history(int operations, int opsPerTick, boolean isValid) {
    var lines = new StringBuilder();
    for (int op = 0; op < 2 * operations; op++) {
      int round = op / 4;
      boolean isStale = !isValid && op == 2 * operations - 1;
      lines
          .append("{\"process\":0,\"time\":")
          .append(op / opsPerTick)
          .append(op % 2 == 0 ? ",\"type\":\"invoke\"" : ",\"type\":\"ok\"")
          .append(op % 4 < 2 ? ",\"f\":\"write\"" : ",\"f\":\"read\"")
          .append(",\"value\":[" + round % 2 + ",")
          .append(op % 4 == 2 || isStale ? "null" : Integer.toString(round))
          .append("]}\n");
    }
    return new ByteArrayInputStream(lines.toString().getBytes(StandardCharsets.UTF_8));
  }
}
