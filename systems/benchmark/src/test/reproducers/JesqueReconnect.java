import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import net.greghaines.jesque.Config;
import net.greghaines.jesque.ConfigBuilder;
import net.greghaines.jesque.Job;
import net.greghaines.jesque.client.ClientImpl;
import net.greghaines.jesque.worker.JobFactory;
import net.greghaines.jesque.worker.Worker;
import net.greghaines.jesque.worker.WorkerImpl;
import net.greghaines.jesque.worker.WorkerPoolImpl;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.params.ClientKillParams;

/**
 * Shows that Jesque's worker cannot reconnect after its connection is closed. The argument is the
 * port of a Redis server on this machine, whose other clients are disconnected too.
 */
public class JesqueReconnect {
  private static final List<String> QUEUES = List.of("jobs");

  public static void main(String[] arguments) throws Exception {
    int port = Integer.parseInt(arguments[0]);
    Config config = new ConfigBuilder().withHost("127.0.0.1").withPort(port).build();
    try (var pool = new JedisPool("127.0.0.1", port)) {
      String control = afterCut(config, jobs -> new WorkerPoolImpl(config, QUEUES, jobs, pool));
      System.out.println("control, WorkerPoolImpl: " + control);
      if (!control.equals("ran second")) {
        throw new IllegalStateException("the control failed");
      }
    }
    String seen =
        afterCut(
            config,
            jobs ->
                new WorkerImpl(config, QUEUES, jobs) {
                  /** The default of 120 attempts takes ten minutes. */
                  @Override
                  protected int getReconnectAttempts() {
                    return 3;
                  }
                });
    System.out.println("WorkerImpl:              " + seen);
    System.out.println(seen.equals("ran second") ? "not reproduced" : "REPRODUCED");
  }

  /** Runs a job, closes the worker's connection, enqueues another, and returns what follows. */
  private static String afterCut(Config config, Function<JobFactory, Worker> workers)
      throws InterruptedException {
    var events = new LinkedBlockingQueue<String>();
    Worker worker = workers.apply(job -> (Runnable) () -> events.add("ran " + job.getClassName()));
    var thread =
        new Thread(() -> {
          try {
            worker.run();
          } finally {
            events.add("the worker gave up");
          }
        });
    thread.setDaemon(true);
    thread.start();
    enqueue(config, "first");
    events.take();
    try (var redis = new Jedis(config.getHost(), config.getPort())) {
      // The worker has finished the job when it is no longer listed as working.
      while (!redis.keys("resque:inflight:*").isEmpty()) {
        Thread.onSpinWait();
      }
      redis.clientKill(ClientKillParams.clientKillParams().type(ClientKillParams.Type.NORMAL));
    }
    enqueue(config, "second");
    String next = String.valueOf(events.poll(60, SECONDS));
    worker.end(false);
    thread.join(60_000);
    return next;
  }

  private static void enqueue(Config config, String name) {
    var client = new ClientImpl(config);
    client.enqueue(QUEUES.get(0), new Job(name));
    client.end();
  }
}
