package dev.ordeal.harness.internal.agent;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates the sockets, files and statements of one {@link SampleCall}, and notes its line. */
final class Fixture {
  static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  static final String INSERT = "insert into t values (1)";

  private static final AtomicInteger FILES = new AtomicInteger();

  private final Path folder;
  private final String url;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private Callable<?> useAgain = () -> null;
  private String site = "";

  Fixture(Path folder, String url) {
    this.folder = folder;
    this.url = url;
  }

  /** Returns the site, the outcome, and whether the connection can be used afterwards. */
  String run(SampleCall call) throws Exception {
    String outcome = "ok";
    try {
      call.body.run(this);
    } catch (IOException | SQLException | RuntimeException failure) {
      boolean isInjected = String.valueOf(failure.getMessage()).contains("injected by Ordeal");
      outcome = isInjected ? failure.getClass().getName() : failure.toString().replace('\n', ' ');
    }
    boolean isUsable = true;
    try {
      useAgain.call();
    } catch (IOException | SQLException unusable) {
      isUsable = false;
    }
    for (AutoCloseable one : opened) {
      one.close();
    }
    return site + "\t" + outcome + "\t" + isUsable;
  }

  private <T> T noted(T result) {
    for (StackTraceElement frame : new Throwable().getStackTrace()) {
      if (frame.getClassName().equals(SampleCall.class.getName())) {
        site = frame.getFileName() + ":" + frame.getLineNumber();
      }
    }
    return result;
  }

  private <T extends AutoCloseable> T kept(T resource) {
    opened.push(resource);
    return noted(resource);
  }

  private ServerSocket server() throws IOException {
    return kept(new ServerSocket(0, 1, LOOPBACK));
  }

  int port() throws IOException {
    return server().getLocalPort();
  }

  InetSocketAddress address() throws IOException {
    return new InetSocketAddress(LOOPBACK, port());
  }

  Socket socket() throws IOException {
    var server = server();
    var socket = kept(new Socket(LOOPBACK, server.getLocalPort()));
    kept(server.accept()).getOutputStream().write(1);
    useAgain =
        () -> {
          socket.getOutputStream().write(1);
          return null;
        };
    return socket;
  }

  SocketChannel unconnected() throws IOException {
    var channel = kept(SocketChannel.open());
    useAgain = channel::getLocalAddress;
    return channel;
  }

  SocketChannel channel() throws IOException {
    var server = server();
    var channel = kept(SocketChannel.open(server.getLocalSocketAddress()));
    kept(server.accept()).getOutputStream().write(1);
    useAgain = () -> channel.write(ByteBuffer.allocate(1));
    return channel;
  }

  Path absent() {
    return noted(folder.resolve(ProcessHandle.current().pid() + "-" + FILES.incrementAndGet()));
  }

  Path present() throws IOException {
    return Files.write(absent(), new byte[1]);
  }

  FileOutputStream stream() throws IOException {
    return kept(new FileOutputStream(absent().toFile()));
  }

  RandomAccessFile random() throws IOException {
    return kept(new RandomAccessFile(absent().toFile(), "rw"));
  }

  FileChannel source() throws IOException {
    return kept(FileChannel.open(present()));
  }

  MappedByteBuffer mapped() throws IOException {
    return random().getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 1);
  }

  Connection connection() throws SQLException {
    var connection = kept(DriverManager.getConnection(url));
    useAgain = () -> connection.createStatement().execute("select 1");
    return connection;
  }

  Statement statement() throws SQLException {
    return connection().createStatement();
  }

  Statement batch() throws SQLException {
    var statement = statement();
    statement.addBatch(INSERT);
    return statement;
  }

  PreparedStatement prepared(String sql) throws SQLException {
    return connection().prepareStatement(sql);
  }

  CallableStatement callable() throws SQLException {
    return connection().prepareCall("call 1");
  }

  /** Returns a connection with one uncommitted row. */
  Connection transaction() throws SQLException {
    var connection = connection();
    connection.setAutoCommit(false);
    connection.createStatement().execute(INSERT);
    return connection;
  }

  /** Returns a wrapper like that of a connection pool. */
  Connection wrapped() throws SQLException {
    var connection = transaction();
    InvocationHandler wrapper =
        (proxy, method, arguments) -> {
          if (method.getName().equals("commit")) {
            connection.commit();
            return null;
          }
          return method.invoke(connection, arguments);
        };
    Class<?>[] types = {Connection.class};
    return (Connection) Proxy.newProxyInstance(Fixture.class.getClassLoader(), types, wrapper);
  }
}
