package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.util.List;

/** A counter that Linux keeps for each network namespace. */
enum TcpCounter {
  /** The accepted connections. */
  ACCEPTED("PassiveOpens"),
  /** The established sockets that ended with a reset. A local connection has two. */
  RESET("EstabResets");

  private final String column;

  TcpCounter(String column) {
    this.column = column;
  }

  /** Returns the value in the namespace of a process, or 0 if it cannot be read. */
  long read(Proc proc, long pid) {
    var rows =
        proc.lines(pid + "/net/snmp").stream()
            .filter(line -> line.startsWith("Tcp: "))
            .map(line -> List.of(line.split(" ")))
            .toList();
    int at = rows.size() == 2 ? rows.get(0).indexOf(column) : -1;
    return at < 0 ? 0 : Long.parseLong(rows.get(1).get(at));
  }
}
