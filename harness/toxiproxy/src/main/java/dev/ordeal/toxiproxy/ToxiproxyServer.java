package dev.ordeal.toxiproxy;

import dev.ordeal.toxiproxy.internal.http.Api;
import dev.ordeal.toxiproxy.internal.http.Calls;
import dev.ordeal.toxiproxy.internal.http.HttpServer;
import dev.ordeal.toxiproxy.internal.http.Metrics;
import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.proxy.EventLog;
import dev.ordeal.toxiproxy.internal.proxy.Proxies;
import dev.ordeal.toxiproxy.internal.proxy.Resolver;
import dev.ordeal.toxiproxy.internal.proxy.Resources;
import dev.ordeal.toxiproxy.internal.proxy.Traffic;
import dev.ordeal.toxiproxy.internal.toxic.Holdings;
import dev.ordeal.toxiproxy.model.ConnectionView;
import dev.ordeal.toxiproxy.model.Event;
import dev.ordeal.toxiproxy.model.FullProxyView;
import dev.ordeal.toxiproxy.proxy.ProxyChange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An embedded TCP fault-injection proxy that implements the HTTP API of Toxiproxy, so that any
 * Toxiproxy client can control it. Unlike Toxiproxy it is deterministic: the same seed and the same
 * API calls give each connection the same random choices.
 */
public final class ToxiproxyServer implements AutoCloseable {
  private final EventLoop loop;
  private final Resolver resolver;
  private final Calls calls;
  private final Proxies proxies;
  private final Api api;
  private final HttpServer http;

  private ToxiproxyServer(
      Resources resources, Calls calls, Proxies proxies, Api api, HttpServer http) {
    this.loop = resources.loop();
    this.resolver = resources.resolver();
    this.calls = calls;
    this.proxies = proxies;
    this.api = api;
    this.http = http;
  }

  /** Returns a builder for a server. The defaults are 127.0.0.1, a free port and seed 0. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the address on which the API listens. */
  public InetSocketAddress address() {
    return http.address();
  }

  /** Returns the port on which the API listens. */
  public int port() {
    return address().getPort();
  }

  /**
   * Creates proxies as {@code POST /populate} does.
   *
   * @param json a JSON array of proxies
   * @throws dev.ordeal.toxiproxy.model.Refusal for the first proxy that cannot be created
   */
  public void populate(String json) {
    api.populate(json.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns a snapshot of every proxy, sorted by name. It includes the settings that Ordeal adds to
   * Toxiproxy's, such as faults on connection attempts.
   */
  public List<FullProxyView> proxies() {
    return calls.call(proxies::listFully);
  }

  /**
   * Changes several proxies atomically, and returns their new state.
   *
   * @throws dev.ordeal.toxiproxy.model.Refusal if a change is rejected; in that case nothing has
   *     changed
   */
  public List<FullProxyView> change(List<ProxyChange> changes) {
    return calls.call(() -> proxies.change(changes));
  }

  /** Returns the open connections, sorted by proxy name and then oldest first. */
  public List<ConnectionView> connections() {
    return calls.call(() -> proxies.connections());
  }

  /**
   * Resets every connection of a proxy immediately (RST on both sides).
   *
   * @return the number of connections that were reset
   * @throws dev.ordeal.toxiproxy.model.Refusal with status 404 if there is no such proxy
   */
  public int resetConnections(String proxy) {
    return calls.call(() -> proxies.resetConnections(proxy));
  }

  /**
   * Returns the entries of the server's event log whose sequence number is greater than {@code
   * seq}; pass 0 for all. Only the last {@value EventLog#CAPACITY} events are kept.
   */
  public List<Event> eventsSince(long seq) {
    return calls.call(() -> proxies.eventsSince(seq));
  }

  /** Deletes a proxy and closes its connections. Does nothing if there is no such proxy. */
  public void delete(String proxy) {
    calls.run(() -> proxies.deleteIfThere(proxy));
  }

  /** Closes the API, every proxy and every connection, and stops the server's threads. */
  @Override
  public void close() {
    http.close();
    loop.close();
    resolver.close();
  }

  /** Configures and starts a {@link ToxiproxyServer}. */
  public static final class Builder {
    private String host = "127.0.0.1";
    private int port;
    private long seed;
    private Duration dialTimeout = Duration.ofSeconds(10);
    private boolean keepEnds;
    private boolean proxyMetrics;
    private boolean runtimeMetrics;
    private Set<InetAddress> probeSources = Set.of();
    private Optional<String> digest = Optional.empty();

    private Builder() {}

    /** Sets the address on which the API listens. The default is 127.0.0.1. */
    public Builder host(String newHost) {
      host = newHost;
      return this;
    }

    /** Sets the port on which the API listens. The default is 0, which selects a free port. */
    public Builder port(int newPort) {
      port = newPort;
      return this;
    }

    /** Sets the seed for all random choices, such as toxicity and jitter. The default is 0. */
    public Builder seed(long newSeed) {
      seed = newSeed;
      return this;
    }

    /**
     * Sets how long a proxy tries to connect to its upstream before it closes the client's
     * connection. The default is 10 seconds.
     */
    public Builder dialTimeout(Duration newDialTimeout) {
      dialTimeout = newDialTimeout;
      return this;
    }

    /**
     * Sets whether new proxies forward a half-close as a half-close and a reset (RST) as a reset.
     * The default is false: like Toxiproxy, the proxy fully closes the other side in both cases.
     */
    public Builder keepEnds(boolean newKeepEnds) {
      keepEnds = newKeepEnds;
      return this;
    }

    /**
     * Selects what {@code /metrics} reports. By default, neither proxy metrics nor JVM metrics are
     * reported, and the endpoint returns 404.
     *
     * @param ofProxies whether to report the byte counters of each proxy
     * @param ofRuntime whether to report the heap and thread usage of this JVM
     */
    public Builder metrics(boolean ofProxies, boolean ofRuntime) {
      proxyMetrics = ofProxies;
      runtimeMetrics = ofRuntime;
      return this;
    }

    /**
     * Treats every connection from this address as a probe, which {@code /ordeal/traffic} does not
     * count as use of a proxy. By default, only the ports of {@code /ordeal/probes} identify
     * probes.
     */
    public Builder probeSource(InetAddress source) {
      probeSources = Set.of(source);
      return this;
    }

    /**
     * Makes the API serve only requests whose first path segment begins with a secret of 64
     * characters. By default, the API is open, like that of Toxiproxy.
     *
     * @param sha256 the SHA-256 digest of the secret, in hexadecimal
     */
    public Builder secretDigest(String sha256) {
      digest = Optional.of(sha256);
      return this;
    }

    /**
     * Starts the server.
     *
     * @throws IOException if the API's address cannot be bound
     */
    public ToxiproxyServer start() throws IOException {
      EventLoop loop = EventLoop.start("toxiproxy-loop");
      Resolver resolver = new Resolver();
      try {
        return start(loop, resolver);
      } catch (IOException e) {
        loop.close();
        resolver.close();
        throw new IOException(
            "cannot listen on %s:%d (%s): use an address of this machine, and a free port or 0"
                .formatted(host, port, e.getMessage()),
            e);
      }
    }

    private ToxiproxyServer start(EventLoop loop, Resolver resolver) throws IOException {
      Resources resources =
          new Resources(
              loop,
              resolver,
              new Holdings.Total(Runtime.getRuntime().maxMemory() / 4),
              new EventLog(loop),
              new Traffic(proxyMetrics, probeSources),
              new Resources.Settings(seed, dialTimeout, keepEnds));
      Proxies proxies = new Proxies(resources);
      Calls calls = new Calls(loop);
      Metrics metrics = new Metrics(calls, resources.traffic(), proxyMetrics, runtimeMetrics);
      InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
      Api api = new Api(calls, proxies, metrics);
      HttpServer http =
          digest.isPresent()
              ? HttpServer.guard(address, api, digest.get())
              : HttpServer.start(address, api);
      return new ToxiproxyServer(resources, calls, proxies, api, http);
    }
  }
}
