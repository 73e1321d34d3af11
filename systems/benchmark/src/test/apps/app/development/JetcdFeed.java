package app.development;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import app.App;
import app.Etcd;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Puts a key for each action. Every replica handles every key through a watch, and stores its
 * position. The safe setting resumes a broken watch from there, instead of leaving that to jetcd.
 */
public class JetcdFeed {
  private static final Path POSITION = Path.of("position");
  private static volatile Watch.Watcher watcher;

  public static void main(String[] arguments) throws Exception {
    var client = Etcd.connect();
    App.every(500, "watch", () -> watchUnlessOpen(client));
    App.serve(id -> client.getKVClient().put(bytes("/ids/" + id), bytes("" + id)).get(2, SECONDS));
  }

  private static void watchUnlessOpen(Client client) throws Exception {
    if (watcher == null || watcher.isClosed()) {
      long next = Files.exists(POSITION) ? Long.parseLong(Files.readString(POSITION)) + 1 : 1;
      var from = WatchOption.builder().isPrefix(true).withRevision(next).build();
      watcher =
          client.getWatchClient().watch(bytes("/ids/"), from, JetcdFeed::handle, JetcdFeed::broke);
    }
  }

  private static void broke(Throwable failure) {
    App.log(failure);
    if (App.safe()) {
      watcher.close();
    }
  }

  private static synchronized void handle(WatchResponse response) {
    App.attempt(() -> {
      long last = Files.exists(POSITION) ? Long.parseLong(Files.readString(POSITION)) : 1;
      for (var event : response.getEvents()) {
        if (event.getKeyValue().getModRevision() > last + 1) {
          App.log("the watch skipped the revisions after " + last);
        }
        App.record(App.node(), event.getKeyValue().getValue());
        last = event.getKeyValue().getModRevision();
      }
      var next = Files.writeString(Path.of("position.new"), "" + last);
      Files.move(next, POSITION, StandardCopyOption.ATOMIC_MOVE);
    });
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
