package dev.ordeal.harness.internal.sockets.kernel;

import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.sockets.kernel.KernelMain.Call;
import dev.ordeal.toxiproxy.internal.libc.Libc;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The client of {@link KernelMain}. One helper serves this JVM, and ends with it. Thread-safe. */
public final class Kernel {
  private static final byte[] NOTHING = {};

  private static @Nullable Kernel current;

  private final Process process;
  private final DataOutputStream requests;
  private final DataInputStream replies;
  private int subscriptions;

  /** The reports on closed sockets, which the helper collects between two reads. */
  public final class Subscription implements AutoCloseable {
    private final int id;

    private Subscription(int id) {
      this.id = id;
    }

    /**
     * Returns the reports since the last call.
     *
     * @throws IOException if this subscription or the helper has ended
     */
    public Reply read() throws IOException {
      return call(Call.READ, id, NOTHING);
    }

    @Override
    public void close() {
      try {
        call(Call.UNSUBSCRIBE, id, NOTHING);
      } catch (IOException _) {
        // The subscription has ended with the helper.
      }
    }
  }

  private Kernel() throws IOException {
    // The JVM's own log and its thread dumps would go to the standard output, between the replies.
    var builder =
        HelperJvm.with(
                List.of(Libc.class),
                KernelMain.class,
                "--enable-native-access=ALL-UNNAMED",
                "-Xmx256m",
                "-Xlog:disable",
                "-XX:+DisplayVMOutputToStderr")
            .process(List.of(), List.of())
            .redirectError(Redirect.DISCARD);
    process = builder.start();
    requests = new DataOutputStream(process.getOutputStream());
    replies = new DataInputStream(process.getInputStream());
  }

  /** Returns the helper, and starts it if it is not running. */
  public static synchronized Kernel get() throws IOException {
    if (current == null || !current.process.isAlive()) {
      current = new Kernel();
    }
    return current;
  }

  /** Sends a request to sock_diag(7), and returns the whole response. */
  public Reply query(byte[] request) throws IOException {
    return call(Call.QUERY, 0, request);
  }

  /** Subscribes to the reports of sock_diag(7) on each TCP and UDP socket that is closed. */
  public synchronized Subscription subscribe() throws IOException {
    call(Call.SUBSCRIBE, ++subscriptions, NOTHING);
    return new Subscription(subscriptions);
  }

  /** Returns a table of the sockets of Windows for an address family. It may be empty. */
  public byte[] windowsTable(WindowsTable table, int family) throws IOException {
    return call(Call.WINDOWS_TABLE, family, new byte[] {(byte) table.ordinal()}).bytes();
  }

  private synchronized Reply call(Call call, int argument, byte[] data) throws IOException {
    String failure;
    Reply reply;
    try {
      requests.writeByte(call.ordinal());
      requests.writeInt(argument);
      KernelMain.write(data, requests);
      failure = replies.readUTF();
      boolean isComplete = replies.readBoolean();
      reply = new Reply(KernelMain.read(replies), isComplete);
    } catch (IOException broken) {
      process.destroyForcibly().onExit().join();
      throw new IOException("the process that reads the kernel's sockets has ended", broken);
    }
    if (!failure.isEmpty()) {
      throw new IOException(failure);
    }
    return reply;
  }
}
