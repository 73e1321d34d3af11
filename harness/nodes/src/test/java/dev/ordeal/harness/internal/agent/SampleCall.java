package dev.ordeal.harness.internal.agent;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.sql.Statement.NO_GENERATED_KEYS;

import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The calls that {@link AgentNode} makes on request. Each must stay on one line, because its {@link
 * Fixture} takes the line from which it is used as the expected call site.
 */
enum SampleCall {
  SOCKET_CONNECT(Kind.CONNECT, f -> new Socket(Fixture.LOOPBACK, f.port()).close()),
  SOCKET_WRITE(Kind.SEND, f -> f.socket().getOutputStream().write(1)),
  SOCKET_READ(Kind.RECEIVE, f -> f.socket().getInputStream().read()),
  CHANNEL_CONNECT(Kind.CONNECT, f -> SocketChannel.open(f.address()).close()),
  CHANNEL_WRITE(Kind.SEND, f -> f.channel().write(bytes())),
  CHANNEL_GATHER(Kind.SEND, f -> f.channel().write(new ByteBuffer[] {bytes()})),
  CHANNEL_READ(Kind.RECEIVE, f -> f.channel().read(bytes())),
  ADAPTER_CONNECT(Kind.CONNECT, f -> f.unconnected().socket().connect(f.address())),
  ADAPTER_WRITE(Kind.SEND, f -> f.channel().socket().getOutputStream().write(1)),
  ADAPTER_READ(Kind.RECEIVE, f -> f.channel().socket().getInputStream().read()),

  STREAM_OPEN(Kind.OPEN, f -> new FileOutputStream(f.absent().toFile()).close()),
  STREAM_WRITE_BYTE(Kind.WRITE, f -> f.stream().write(1)),
  STREAM_WRITE_ARRAY(Kind.WRITE, f -> f.stream().write(new byte[2])),
  STREAM_WRITE_RANGE(Kind.WRITE, f -> f.stream().write(new byte[2], 0, 1)),
  DESCRIPTOR_SYNC(Kind.SYNC_DESCRIPTOR, f -> f.stream().getFD().sync()),
  RANDOM_OPEN(Kind.OPEN, f -> new RandomAccessFile(f.absent().toFile(), "rw").close()),
  RANDOM_WRITE(Kind.WRITE, f -> f.random().write(new byte[2])),
  RANDOM_WRITE_LONG(Kind.WRITE, f -> f.random().writeLong(1)),
  RANDOM_WRITE_BYTES(Kind.WRITE, f -> f.random().writeBytes("text")),
  RANDOM_WRITE_CHARS(Kind.WRITE, f -> f.random().writeChars("text")),
  RANDOM_SET_LENGTH(Kind.WRITE, f -> f.random().setLength(2)),
  FILE_CREATE(Kind.CREATE, f -> f.absent().toFile().createNewFile()),
  FILE_RENAME(Kind.RENAME_OR_FALSE, f -> f.present().toFile().renameTo(f.absent().toFile())),
  FILE_DELETE(Kind.DELETE_OR_FALSE, f -> f.present().toFile().delete()),
  FILES_CREATE(Kind.CREATE_PATH, f -> Files.createFile(f.absent())),
  FILES_STREAM(Kind.CREATE_PATH, f -> Files.newOutputStream(f.absent()).close()),
  FILES_APPEND(Kind.WRITE, f -> Files.write(f.present(), new byte[2], APPEND)),
  FILES_COPY(Kind.CREATE_PATH, f -> Files.copy(f.present(), f.absent())),
  FILES_LINK(Kind.CREATE_PATH, f -> Files.createLink(f.absent(), f.present())),
  FILES_MOVE(Kind.MOVE, f -> Files.move(f.present(), f.absent())),
  FILES_DELETE(Kind.DELETE, f -> Files.delete(f.present())),
  FILES_DELETE_IF_EXISTS(Kind.DELETE, f -> Files.deleteIfExists(f.present())),
  NIO_OPEN(Kind.CREATE_PATH, f -> FileChannel.open(f.absent(), CREATE, WRITE).close()),
  NIO_WRITE(Kind.WRITE, f -> f.random().getChannel().write(bytes())),
  NIO_WRITE_AT(Kind.WRITE, f -> f.stream().getChannel().write(bytes(), 3)),
  NIO_TRUNCATE(Kind.WRITE, f -> f.random().getChannel().truncate(0)),
  NIO_TRANSFER_TO(Kind.WRITE, f -> f.source().transferTo(0, 1, f.stream().getChannel())),
  NIO_TRANSFER_FROM(Kind.WRITE, f -> f.stream().getChannel().transferFrom(f.source(), 0, 1)),
  NIO_FORCE(Kind.SYNC, f -> f.random().getChannel().force(false)),
  MAPPED_FORCE(Kind.SYNC_MAPPED, f -> f.mapped().force()),

  READ_RANDOM(Kind.NONE, f -> new RandomAccessFile(f.present().toFile(), "r").close()),
  READ_ALL(Kind.NONE, f -> Files.readAllBytes(f.present())),
  OPEN_EXISTING(Kind.NONE, f -> FileChannel.open(f.present(), WRITE).close()),
  SET_TIME(Kind.NONE, f -> f.present().toFile().setLastModified(0)),
  PRINT(Kind.NONE, f -> System.out.println(f.absent())),

  QUERY(Kind.QUERY, f -> f.statement().executeQuery("select 1").next()),
  EXECUTE(Kind.UPDATE, f -> is(false, f.statement().execute(Fixture.INSERT))),
  EXECUTE_KEYS(Kind.UPDATE, f -> f.statement().execute(Fixture.INSERT, NO_GENERATED_KEYS)),
  EXECUTE_INDEXES(Kind.UPDATE, f -> f.statement().execute(Fixture.INSERT, indexes())),
  EXECUTE_NAMES(Kind.UPDATE, f -> f.statement().execute(Fixture.INSERT, names())),
  UPDATE(Kind.UPDATE, f -> is(1, f.statement().executeUpdate(Fixture.INSERT))),
  UPDATE_KEYS(Kind.UPDATE, f -> f.statement().executeUpdate(Fixture.INSERT, NO_GENERATED_KEYS)),
  UPDATE_INDEXES(Kind.UPDATE, f -> f.statement().executeUpdate(Fixture.INSERT, indexes())),
  UPDATE_NAMES(Kind.UPDATE, f -> f.statement().executeUpdate(Fixture.INSERT, names())),
  LARGE(Kind.UPDATE, f -> is(1L, f.statement().executeLargeUpdate(Fixture.INSERT))),
  LARGE_KEYS(Kind.UPDATE, f -> f.statement().executeLargeUpdate(Fixture.INSERT, NO_GENERATED_KEYS)),
  LARGE_INDEXES(Kind.UPDATE, f -> f.statement().executeLargeUpdate(Fixture.INSERT, indexes())),
  LARGE_NAMES(Kind.UPDATE, f -> f.statement().executeLargeUpdate(Fixture.INSERT, names())),
  BATCH(Kind.UPDATE, f -> is(1, f.batch().executeBatch()[0])),
  LARGE_BATCH(Kind.UPDATE, f -> is(1L, f.batch().executeLargeBatch()[0])),
  PREPARED_QUERY(Kind.QUERY, f -> f.prepared("select 1").executeQuery().next()),
  PREPARED_EXECUTE(Kind.UPDATE, f -> is(true, f.prepared("select 1").execute())),
  PREPARED_UPDATE(Kind.UPDATE, f -> is(1, f.prepared(Fixture.INSERT).executeUpdate())),
  PREPARED_LARGE(Kind.UPDATE, f -> is(1L, f.prepared(Fixture.INSERT).executeLargeUpdate())),
  CALLABLE(Kind.UPDATE, f -> f.callable().execute()),
  COMMIT(Kind.COMMIT, f -> f.transaction().commit()),
  WRAPPED_COMMIT(Kind.COMMIT, f -> f.wrapped().commit());

  /** The name of a call in its points, and the exception that the real call throws, if any. */
  enum Kind {
    CONNECT("socket connect", ConnectException.class),
    SEND("socket write", SocketException.class),
    RECEIVE("socket read", SocketException.class),
    OPEN("file create", FileNotFoundException.class),
    CREATE("file create", IOException.class),
    CREATE_PATH("file create", FileSystemException.class),
    WRITE("file write", IOException.class),
    SYNC("file sync", IOException.class),
    SYNC_DESCRIPTOR("file sync", SyncFailedException.class),
    SYNC_MAPPED("file sync", UncheckedIOException.class),
    MOVE("file rename", FileSystemException.class),
    RENAME_OR_FALSE("file rename", null),
    DELETE("file delete", FileSystemException.class),
    DELETE_OR_FALSE("file delete", null),
    QUERY("Statement.executeQuery", SQLException.class),
    UPDATE("Statement.execute", SQLException.class),
    COMMIT("Connection.commit", SQLException.class),
    NONE("", null);

    final String words;
    final @Nullable Class<?> exception;

    Kind(String words, @Nullable Class<?> exception) {
      this.words = words;
      this.exception = exception;
    }
  }

  interface Body {
    void run(Fixture fixture) throws IOException, SQLException;
  }

  final Kind kind;
  final Body body;

  SampleCall(Kind kind, Body body) {
    this.kind = kind;
    this.body = body;
  }

  boolean isOfJdbc() {
    return kind.exception == SQLException.class;
  }

  private static ByteBuffer bytes() {
    return ByteBuffer.allocate(1);
  }

  private static int[] indexes() {
    return new int[] {1};
  }

  private static String[] names() {
    return new String[] {"N"};
  }

  private static void is(Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException("the call returned " + actual);
    }
  }
}
