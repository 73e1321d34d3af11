import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.h2.api.Trigger;
import org.h2.engine.Constants;
import org.h2.util.JdbcUtils;
import org.h2.util.Utils.ClassFactory;

/**
 * Shows that H2 1.4.197 acknowledges an auto-commit insert without committing it, if another thread
 * starts to read a large result of the same connection.
 *
 * <p>The first {@code ResultSet.next} on a result above {@code MAX_MEMORY_ROWS} calls {@code
 * Session.getTransaction} without the session's lock. Both threads find no transaction and begin
 * one. The reader's transaction replaces the writer's, so H2 commits the wrong one.
 *
 * <p>A monitor and a trigger only control the schedule. A copy of the open file is what a crash of
 * the process at that moment would leave.
 */
public class H2LostCommit {
  private static final int ROWS = 195;

  private static volatile Callable<?> beforeCommit;

  public static void main(String[] arguments) throws Exception {
    System.out.println("H2 " + Constants.class.getPackage().getImplementationVersion());
    JdbcUtils.addClassFactory(new TriggerLoader());
    if (!survives("control, separate connections", false, 100)
        || !survives("control, result in memory", true, 1000)) {
      throw new IllegalStateException("a control failed");
    }
    boolean survives = survives("shared connection, result on disk", true, 100);
    System.out.println(survives ? "not reproduced" : "REPRODUCED");
  }

  /** Inserts 547 during a read and 548 after it, and returns whether both survive a crash. */
  private static boolean survives(String name, boolean shared, int memoryRows) throws Exception {
    Path folder = Files.createTempDirectory("h2");
    String url = "jdbc:h2:" + folder + "/db;WRITE_DELAY=0;MAX_MEMORY_ROWS=" + memoryRows;
    try (var writer = DriverManager.getConnection(url);
        var other = DriverManager.getConnection(url)) {
      execute(writer, "create table done (id bigint primary key)");
      execute(writer, "insert into done select x from system_range(1, " + ROWS + ")");
      execute(writer, "create trigger pause after insert on done for each row call \"Pause\"");
      try (var query = (shared ? writer : other).createStatement()) {
        var rows = query.executeQuery("select id from done");
        insertDuring(new FutureTask<>(rows::next), writer);
        execute(writer, "insert into done values (548)");
      }
      Files.copy(folder.resolve("db.mv.db"), folder.resolve("crash.mv.db"));
      try (var recovered = DriverManager.getConnection("jdbc:h2:" + folder + "/crash")) {
        String after = newRows(recovered);
        System.out.printf("%s: before the crash %s, after it %s%n", name, newRows(writer), after);
        return after.equals("547,548");
      }
    }
  }

  /** Delays the reader in {@code TransactionStore.begin} until the row is ready to commit. */
  private static void insertDuring(FutureTask<?> read, Connection writer) throws Exception {
    Object transactions = transactionStore(writer);
    beforeCommit =
        () -> {
          while (!read.isDone()) {
            // Releases the monitor, so that the reader continues.
            transactions.wait(1);
          }
          return read.get();
        };
    synchronized (transactions) {
      var reader = new Thread(read);
      reader.start();
      while (!read.isDone() && reader.getState() != Thread.State.BLOCKED) {
        Thread.sleep(1);
      }
      execute(writer, "insert into done values (547)");
    }
  }

  /** Returns the transaction store by reflection, because its type differs between releases. */
  private static Object transactionStore(Connection connection) throws Exception {
    Object database = call(call(connection, "getSession"), "getDatabase");
    try {
      return call(call(database, "getMvStore"), "getTransactionStore");
    } catch (NoSuchMethodException renamed) {
      return call(call(database, "getStore"), "getTransactionStore");
    }
  }

  private static Object call(Object target, String method) throws Exception {
    return target.getClass().getMethod(method).invoke(target);
  }

  private static String newRows(Connection connection) throws SQLException {
    try (var query = connection.createStatement()) {
      var rows =
          query.executeQuery("select group_concat(id order by id) from done where id > " + ROWS);
      rows.next();
      return "" + rows.getString(1);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Pauses the writer between an insert and its commit. */
  public static class Pause implements Trigger {
    @Override
    public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
      try {
        beforeCommit.call();
      } catch (Exception failure) {
        throw new SQLException(failure);
      }
    }

    @Override
    public void init(
        Connection connection,
        String schema,
        String name,
        String table,
        boolean before,
        int type) {}

    @Override
    public void close() {}

    @Override
    public void remove() {}
  }

  /** Provides the trigger class, which is not on the class path in source-file mode. */
  private static class TriggerLoader implements ClassFactory {
    @Override
    public boolean match(String name) {
      return name.equals("Pause");
    }

    @Override
    public Class<?> loadClass(String name) {
      return Pause.class;
    }
  }
}
