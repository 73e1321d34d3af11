package app.heldout;

import static java.nio.charset.StandardCharsets.UTF_8;

import app.App;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;

/** Puts each action into a distributed queue, whose consumer locks an item while it works. */
public class CuratorQueue implements QueueConsumer<String>, QueueSerializer<String> {
  public static void main(String[] arguments) throws Exception {
    var curator =
        CuratorFrameworkFactory.builder()
            .connectString(App.address("zookeeper"))
            .ensembleTracker(false)
            .sessionTimeoutMs(4000)
            .connectionTimeoutMs(1000)
            .retryPolicy(new RetryNTimes(1, 200))
            .build();
    curator.start();
    curator.blockUntilConnected();
    App.onShutdown(curator::close);
    var items = new CuratorQueue();
    var queue =
        QueueBuilder.builder(curator, items, items, "/queue")
            .lockPath("/locks")
            .putInBackground(false)
            .buildQueue();
    queue.start();
    App.onShutdown(queue::close);
    App.every(1000, "unlock", () -> removeOrphanedLocks(curator));
    App.serve(id -> queue.put("" + id));
  }

  /** Avoids another defect: a lock stays if the response to its creation is lost. */
  private static void removeOrphanedLocks(CuratorFramework curator) throws Exception {
    for (String name : curator.getChildren().forPath("/locks")) {
      var lock = curator.checkExists().forPath("/locks/" + name);
      if (lock != null && lock.getCtime() < System.currentTimeMillis() - 3000) {
        curator.delete().quietly().forPath("/locks/" + name);
      }
    }
  }

  @Override
  public void consumeMessage(String id) {
    App.record("done", id);
  }

  @Override
  public void stateChanged(CuratorFramework curator, ConnectionState state) {}

  @Override
  public byte[] serialize(String id) {
    return id.getBytes(UTF_8);
  }

  @Override
  public String deserialize(byte[] id) {
    return new String(id, UTF_8);
  }
}
