import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;

/** The client library of {@link KvServer}. It has one connection, and never retries. */
public final class KvClient implements Closeable {
  /** The node could not connect to the primary, and did not execute the request. */
  public static final class UnavailableException extends IOException {
    UnavailableException() {
      super("the primary is unavailable");
    }
  }

  private final Socket socket = new Socket();
  private final BufferedReader in;

  public KvClient(InetSocketAddress node, int timeoutMillis) throws IOException {
    socket.connect(node, timeoutMillis);
    socket.setSoTimeout(timeoutMillis);
    in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
  }

  /** Returns the value of a key, or null if it has none. */
  public Long get(long key) throws IOException {
    String response = request("GET " + key);
    return response.equals("NONE") ? null : Long.valueOf(response);
  }

  public void put(long key, long value) throws IOException {
    request("PUT " + key + " " + value);
  }

  String request(String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes());
    String response = in.readLine();
    if (response == null) {
      throw new EOFException("the node closed the connection");
    }
    return switch (response) {
      case "UNAVAILABLE" -> throw new UnavailableException();
      case "TIMEOUT", "ERROR" -> throw new IOException("the node responded with " + response);
      default -> response;
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
