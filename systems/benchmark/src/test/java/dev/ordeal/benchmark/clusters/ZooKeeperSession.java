package dev.ordeal.benchmark.clusters;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A session with one ZooKeeper server of any release. It neither retries nor reconnects. */
final class ZooKeeperSession implements Closeable {
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int SESSION_MILLIS = 30_000;
  private static final int PASSWORD_BYTES = 16;
  private static final int CREATE = 1;
  private static final int GET_CHILDREN = 8;
  private static final int ALL_PERMISSIONS = 31;

  private interface Message {
    void write(DataOutputStream out) throws IOException;
  }

  private final Socket socket = new Socket();
  private int requests;

  ZooKeeperSession(InetSocketAddress server) throws IOException {
    try {
      connect(socket, server);
      exchange(out -> {
        out.writeInt(0); // protocol version
        out.writeLong(0); // last zxid seen
        out.writeInt(SESSION_MILLIS);
        out.writeLong(0); // no previous session
        out.writeInt(PASSWORD_BYTES);
        out.write(new byte[PASSWORD_BYTES]);
        out.writeBoolean(false); // not read-only
      });
    } catch (IOException failure) {
      socket.close();
      throw failure;
    }
  }

  /** Returns a server's response to a four-letter command, such as {@code srvr}. */
  static String command(InetSocketAddress server, String word) throws IOException {
    try (var socket = new Socket()) {
      connect(socket, server);
      socket.getOutputStream().write(word.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static void connect(Socket socket, InetSocketAddress server) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.connect(server, TIMEOUT_MILLIS);
  }

  /** Creates a persistent node without data, which every client may access. */
  void create(String path) throws IOException {
    request(
        CREATE,
        out -> {
          writeString(out, path);
          writeString(out, "");
          out.writeInt(1); // entries of the access control list
          out.writeInt(ALL_PERMISSIONS);
          writeString(out, "world");
          writeString(out, "anyone");
          out.writeInt(0); // persistent
        });
  }

  /** Returns the names of a node's children in the replica of this session's server. */
  List<String> children(String path) throws IOException {
    ByteBuffer response =
        request(
            GET_CHILDREN,
            out -> {
              writeString(out, path);
              out.writeBoolean(false); // no watch
            });
    var names = new ArrayList<String>();
    for (int left = response.getInt(); left > 0; left--) {
      byte[] name = new byte[response.getInt()];
      response.get(name);
      names.add(new String(name, UTF_8));
    }
    return names;
  }

  private ByteBuffer request(int type, Message body) throws IOException {
    int id = ++requests;
    ByteBuffer response =
        exchange(out -> {
          out.writeInt(id);
          out.writeInt(type);
          body.write(out);
        });
    int respondsTo = response.getInt();
    response.getLong(); // zxid
    int error = response.getInt();
    if (respondsTo != id || error != 0) {
      throw new IOException("request " + id + " got response " + respondsTo + ", error " + error);
    }
    return response;
  }

  private ByteBuffer exchange(Message message) throws IOException {
    var bytes = new ByteArrayOutputStream();
    message.write(new DataOutputStream(bytes));
    var frame = ByteBuffer.allocate(Integer.BYTES + bytes.size());
    socket.getOutputStream().write(frame.putInt(bytes.size()).put(bytes.toByteArray()).array());
    var in = new DataInputStream(socket.getInputStream());
    byte[] response = new byte[in.readInt()];
    in.readFully(response);
    return ByteBuffer.wrap(response);
  }

  private static void writeString(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
