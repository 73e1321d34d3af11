package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.toxic.Holdings;
import java.time.Duration;

/**
 * The resources that all proxies of one server share.
 *
 * @param events the event log
 * @param traffic the byte counters
 * @param settings the server-wide settings
 */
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
   */
  public record Settings(long seed, Duration dialTimeout, boolean keepEnds) {}

  long seed() {
    return settings.seed();
  }

  Duration dialTimeout() {
    return settings.dialTimeout();
  }
}
