package dev.ordeal.harness.client.http;

import dev.ordeal.results.internal.environment.Daemons;
import java.net.http.HttpClient;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds the one {@link HttpClient} that this JVM uses by default. Every additional one would cost a
 * thread until it is closed. Worker threads end after one idle second, and no thread keeps the JVM
 * alive.
 */
final class SharedHttpClient {
  private static final AtomicInteger THREADS = new AtomicInteger();

  private SharedHttpClient() {}

  static HttpClient get() {
    return Holder.CLIENT;
  }

  /** Creates the client on first use. */
  private static final class Holder {
    static final HttpClient CLIENT =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .proxy(HttpClient.Builder.NO_PROXY)
            .executor(
                new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    SharedHttpClient::daemon))
            .build();
  }

  private static Thread daemon(Runnable task) {
    return Daemons.thread("ordeal-http-" + THREADS.incrementAndGet(), task);
  }
}
