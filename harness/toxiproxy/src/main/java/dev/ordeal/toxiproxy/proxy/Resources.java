package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.loop.EventLoop;
import dev.ordeal.toxiproxy.toxic.Holdings;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The resources that all proxies of one server share.
 *
 * @param events the event log
 * @param traffic the byte counters
 * @param settings the server-wide settings
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record Resources(
    EventLoop loop,
    Resolver resolver,
    Holdings.Total holdings,
    EventLog events,
    Traffic traffic,
    Settings settings) {
  /**
   * The settings that are fixed when a server starts.
   *
   * @param seed the seed for all random choices of all links
   * @param dialTimeout the time limit for resolving and connecting to an upstream
   * @param keepEnds whether new proxies forward half-closes and resets unchanged
   * @hidden
   */
  public record Settings(long seed, Duration dialTimeout, boolean keepEnds) {}

  long seed() {
    return settings.seed();
  }

  Duration dialTimeout() {
    return settings.dialTimeout();
  }
}
