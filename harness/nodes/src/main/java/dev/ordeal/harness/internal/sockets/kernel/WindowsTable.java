package dev.ordeal.harness.internal.sockets.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;

/** The tables of sockets that iphlpapi.dll returns. Each row ends with the id of a process. */
public enum WindowsTable {
  /** TCP_TABLE_OWNER_PID_ALL. */
  TCP("GetExtendedTcpTable", 5),
  /** UDP_TABLE_OWNER_PID. */
  UDP("GetExtendedUdpTable", 1);

  private static final int ERROR_NOT_SUPPORTED = 50;
  private static final int ERROR_INSUFFICIENT_BUFFER = 122;
  private static final int ERROR_NO_DATA = 232;

  private final String function;
  private final int tableClass;

  WindowsTable(String function, int tableClass) {
    this.function = function;
    this.tableClass = tableClass;
  }

  /** Returns the table of an address family, which begins with its number of rows. */
  byte[] read(int family) throws IOException {
    try (var arena = Arena.ofConfined()) {
      var size = arena.allocateFrom(JAVA_INT, 1 << 16);
      while (true) {
        var table = arena.allocate(size.get(JAVA_INT, 0), Long.BYTES);
        int error = fill(table, size, family);
        if (error == 0 || error == ERROR_NOT_SUPPORTED || error == ERROR_NO_DATA) {
          return error == 0 ? table.toArray(JAVA_BYTE) : new byte[Integer.BYTES];
        }
        if (error != ERROR_INSUFFICIENT_BUFFER) {
          throw new IOException("reading a socket table failed with error " + error);
        }
        size.set(JAVA_INT, 0, 2 * size.get(JAVA_INT, 0));
      }
    }
  }

  @SuppressWarnings("restricted") // The helper JVM has native access.
  private int fill(MemorySegment table, MemorySegment size, int family) throws IOException {
    var signature =
        FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    try (var arena = Arena.ofConfined()) {
      var address = SymbolLookup.libraryLookup("iphlpapi", arena).findOrThrow(function);
      return (int)
          Linker.nativeLinker()
              .downcallHandle(address, signature)
              .invokeExact(table, size, 0, family, tableClass, 0);
    } catch (Throwable failure) {
      throw new IOException("cannot call " + function + ": " + failure, failure);
    }
  }
}
