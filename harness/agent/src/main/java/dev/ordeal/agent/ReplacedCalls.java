package dev.ordeal.agent;

import dev.ordeal.agent.Points.Edge;
import dev.ordeal.agent.Points.ThreadState;
import dev.ordeal.agent.Protocol.Failure;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls that are hooked in their callers: those of JDBC, which has many implementations,
 * those of the HTTP client, whose result may be replaced, and {@link FileDescriptor#sync} and
 * {@link RandomAccessFile#setLength}, which are native.
 */
final class ReplacedCalls implements Function<@Nullable Object[], @Nullable Object> {
  private static final String SET_LENGTH = "setLength(J)";
  private static final String SQL = "(Ljava/lang/String;";
  private static final String REQUEST =
      "(Ljava/net/http/HttpRequest;Ljava/net/http/HttpResponse$BodyHandler;)";

  /** The names and parameters of the methods. The position of each is its id. */
  static final List<String> METHODS =
      List.of(
          "sync()",
          SET_LENGTH,
          "send" + REQUEST,
          "sendAsync" + REQUEST,
          "commit()",
          "executeQuery()",
          "executeQuery" + SQL + ")",
          "execute()",
          "executeUpdate()",
          "executeLargeUpdate()",
          "executeBatch()",
          "executeLargeBatch()",
          "execute" + SQL + ")",
          "executeUpdate" + SQL + ")",
          "executeLargeUpdate" + SQL + ")",
          "execute" + SQL + "I)",
          "executeUpdate" + SQL + "I)",
          "execute" + SQL + "[I)",
          "executeUpdate" + SQL + "[I)",
          "execute" + SQL + "[Ljava/lang/String;)",
          "executeUpdate" + SQL + "[Ljava/lang/String;)",
          "executeLargeUpdate" + SQL + "I)",
          "executeLargeUpdate" + SQL + "[I)",
          "executeLargeUpdate" + SQL + "[Ljava/lang/String;)");

  /** The types on which the methods are called. */
  static final List<String> OWNERS =
      List.of(
          "java/io/FileDescriptor",
          "java/io/RandomAccessFile",
          "java/net/http/HttpClient",
          "java/sql/Connection",
          "java/sql/Statement",
          "java/sql/PreparedStatement",
          "java/sql/CallableStatement");

  private final Points points;
  private final int setLength;

  ReplacedCalls(Points points) {
    this.points = points;
    this.setLength = points.register(HookedMethod.SET_LENGTH);
  }

  /** Takes the id of a method, its target and its arguments. */
  @Override
  public @Nullable Object apply(@Nullable Object[] call) {
    try {
      if (call[1] instanceof FileDescriptor file) {
        sync(file);
        return null;
      }
      String method = METHODS.get((Integer) Objects.requireNonNull(call[0]));
      if (method.equals(SET_LENGTH)) {
        setLength(
            (RandomAccessFile) Objects.requireNonNull(call[1]),
            (Long) Objects.requireNonNull(call[2]));
        return null;
      }
      return method.endsWith(REQUEST)
          ? HttpCall.run(points, method.startsWith("sendAsync"), call)
          : JdbcCall.run(points, method, call);
    } catch (Exception failure) {
      Exceptions.<RuntimeException>raise(failure);
      throw new AssertionError(failure);
    }
  }

  private void setLength(RandomAccessFile file, long length) throws IOException {
    points.apply(Edge.ENTRY.id(setLength)).accept(file, null);
    Edge exit = Edge.THROW;
    try {
      file.setLength(length);
      exit = Edge.RETURN;
    } finally {
      points.apply(exit.id(setLength)).accept(file, null);
    }
  }

  private void sync(FileDescriptor file) throws SyncFailedException {
    ThreadState thread = points.thread();
    String words = Call.FILE_SYNC.words();
    if (points.reach(thread, false, words, Call.FILE_SYNC, Failure.DISK)) {
      throw new SyncFailedException("sync failed" + Exceptions.INJECTED);
    }
    file.sync();
    points.reach(thread, true, words, Call.FILE_SYNC, Failure.NONE);
  }
}
