package dev.ordeal.harness.internal.sockets.kernel;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The helper JVM, which executes the calls on its standard input until that ends.
 *
 * <p>A call has a {@link Call}, a number and an array of bytes. Its reply has the reason for a
 * failure or an empty text, and a {@link Reply}. No call blocks.
 */
final class KernelMain {
  private static final Reply DONE = new Reply(new byte[0], true);

  enum Call {
    QUERY,
    SUBSCRIBE,
    READ,
    UNSUBSCRIBE,
    WINDOWS_TABLE
  }

  private final Map<Integer, Netlink> subscriptions = new HashMap<>();

  void main() throws IOException {
    var in = new DataInputStream(System.in);
    var out =
        new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
    for (int call = in.read(); call >= 0; call = in.read()) {
      int argument = in.readInt();
      byte[] data = read(in);
      Reply reply = DONE;
      try {
        reply = execute(Call.values()[call], argument, data);
        out.writeUTF("");
      } catch (IOException failure) {
        out.writeUTF(String.valueOf(failure.getMessage()));
      }
      out.writeBoolean(reply.isComplete());
      write(reply.bytes(), out);
    }
  }

  private Reply execute(Call call, int argument, byte[] data) throws IOException {
    return switch (call) {
      case QUERY -> Netlink.query(data);
      case SUBSCRIBE -> {
        subscriptions.put(argument, Netlink.subscribe());
        yield DONE;
      }
      case READ -> subscription(argument).take();
      case UNSUBSCRIBE -> {
        subscription(argument).close();
        subscriptions.remove(argument);
        yield DONE;
      }
      case WINDOWS_TABLE -> new Reply(WindowsTable.values()[data[0]].read(argument), true);
    };
  }

  private Netlink subscription(int id) throws IOException {
    Netlink found = subscriptions.get(id);
    if (found == null) {
      throw new IOException("the subscription to sock_diag has ended");
    }
    return found;
  }

  static byte[] read(DataInputStream in) throws IOException {
    var data = new byte[in.readInt()];
    in.readFully(data);
    return data;
  }

  /** Writes the array that ends a call or a reply. */
  static void write(byte[] data, DataOutputStream out) throws IOException {
    out.writeInt(data.length);
    out.write(data);
    out.flush();
  }
}
