package app.development;

import app.App;
import app.Primary;
import java.util.List;
import net.greghaines.jesque.ConfigBuilder;
import net.greghaines.jesque.Job;
import net.greghaines.jesque.client.ClientPoolImpl;
import net.greghaines.jesque.worker.RecoveryStrategy;
import net.greghaines.jesque.worker.WorkerImpl;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;

/** Runs a job for each action. Jesque loses jobs in a crash, so overdue ones are enqueued again. */
public class JesqueJobs {
  public static void main(String[] arguments) throws Exception {
    String host = App.host("redis");
    int port = App.port("redis");
    var config = new ConfigBuilder().withHost(host).withPort(port).withTimeout(2000).build();
    var redis = new Primary<>(() -> new JedisPool(host, port), JedisPool::close);
    var worker =
        new WorkerImpl(config, List.of("jobs"), job -> task(redis, "" + job.getArgs()[0])) {
          @Override
          protected void recoverFromException(String queue, Exception failure) {
            App.log(failure);
            App.attempt(() -> super.recoverFromException(queue, failure));
          }
        };
    worker.setExceptionHandler((executor, failure, queue) -> RecoveryStrategy.RECONNECT);
    new Thread(worker, "worker").start();
    App.onShutdown(() -> worker.end(false));

    Primary.Use<String> enqueue =
        id -> {
          call(redis, jedis -> jedis.zadd("pending", System.currentTimeMillis(), id));
          redis.use(pool -> new ClientPoolImpl(config, pool).enqueue("jobs", new Job("Job", id)));
        };
    Primary.Use<Jedis> redeliver =
        jedis -> {
          if (jedis.llen("resque:queue:jobs") == 0) {
            for (var id : jedis.zrangeByScore("pending", 0, System.currentTimeMillis() - 2000)) {
              enqueue.accept(id);
            }
          }
        };
    App.every(1000, "redeliver", () -> call(redis, redeliver));
    App.serve(id -> enqueue.accept("" + id));
  }

  private static Runnable task(Primary<JedisPool> redis, String id) {
    Primary.Use<Jedis> work =
        jedis -> {
          jedis.sadd("done", id);
          jedis.zrem("pending", id);
        };
    return () -> App.attempt(() -> call(redis, work));
  }

  private static void call(Primary<JedisPool> redis, Primary.Use<Jedis> use) throws Exception {
    redis.use(pool -> {
      try (var jedis = pool.getResource()) {
        use.accept(jedis);
      }
    });
  }
}
