package app.development;

import app.App;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

/** Commits each action to a file with a write-ahead log. The store is created atomically. */
public class MapDb3Store {
  public static void main(String[] arguments) throws Exception {
    Path home = Path.of("store");
    if (!Files.exists(home)) {
      Path fresh = Files.createTempDirectory(Path.of(""), "new");
      var empty = open(fresh);
      orders(empty);
      empty.commit();
      empty.close();
      Files.move(fresh, home);
    }
    var db = open(home);
    var orders = orders(db);
    App.onShutdown(() -> {
      synchronized (db) {
        db.close();
      }
    });
    App.serve(
        id -> {
          synchronized (db) {
            orders.put(id, "order " + id);
            db.commit();
          }
        },
        () -> {
          synchronized (db) {
            return List.copyOf(orders.keySet());
          }
        });
  }

  private static DB open(Path folder) {
    return DBMaker.fileDB(folder.resolve("db").toFile()).transactionEnable().make();
  }

  private static Map<Long, String> orders(DB db) {
    return db.treeMap("orders", Serializer.LONG, Serializer.STRING).createOrOpen();
  }
}
