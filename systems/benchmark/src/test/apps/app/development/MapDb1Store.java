package app.development;

import app.App;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.mapdb.DB;
import org.mapdb.DBMaker;

/** Commits each action to a file with a write-ahead log. The store is created atomically. */
public class MapDb1Store {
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
    // After it has replayed its log, MapDB 1 is only safe to use once it is opened again.
    open(home).close();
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
    return DBMaker.newFileDB(folder.resolve("db").toFile()).make();
  }

  private static Map<Long, String> orders(DB db) {
    return db.getTreeMap("orders");
  }
}
