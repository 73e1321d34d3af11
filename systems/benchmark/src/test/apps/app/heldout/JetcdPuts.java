package app.heldout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import app.App;
import app.Etcd;
import io.etcd.jetcd.ByteSequence;

/** Puts a key once for each action, and never retries. The key's version counts the writes. */
public class JetcdPuts {
  public static void main(String[] arguments) throws Exception {
    System.setProperty("org.slf4j.simpleLogger.log.io.etcd.jetcd", "debug");
    var keys = Etcd.connect().getKVClient();
    App.serve(id -> {
      var key = ByteSequence.from("" + id, UTF_8);
      keys.put(key, key).get(2, SECONDS);
    });
  }
}
