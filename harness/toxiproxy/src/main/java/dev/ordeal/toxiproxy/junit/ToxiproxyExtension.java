package dev.ordeal.toxiproxy.junit;

import dev.ordeal.toxiproxy.ToxiproxyServer;
import dev.ordeal.toxiproxy.model.FullProxyView;
import dev.ordeal.toxiproxy.proxy.ProxyChange;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Runs a Toxiproxy server on a free port of the loopback address, in the JVM of the tests:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final ToxiproxyExtension TOXIPROXY = new ToxiproxyExtension();
 *
 * @Test
 * void survives_a_slow_database(ToxiproxyClient client) throws IOException {
 *   Proxy proxy = client.createProxy("db", "127.0.0.1:0", "127.0.0.1:5432");
 * }
 * }</pre>
 *
 * <p>With a static field, all tests of the class share one server. With an instance field, each
 * test gets its own. After each test, the proxies that it created are deleted. Proxies that existed
 * before it are enabled, and their toxics and connect faults are removed. Tests that share a server
 * must therefore not run concurrently. A test method may declare {@link ToxiproxyServer} and {@link
 * ToxiproxyClient} parameters.
 */
public final class ToxiproxyExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private final ToxiproxyServer.Builder builder;
  private final Set<String> before = new HashSet<>();
  private @Nullable ToxiproxyServer server;

  /** The number of active test classes. Nested classes share the server of the outer class. */
  private int classes;

  /** Creates an extension that starts a server with the default settings, including seed 0. */
  public ToxiproxyExtension() {
    this(ToxiproxyServer.builder());
  }

  /** Creates an extension that starts its server from the given builder. */
  public ToxiproxyExtension(ToxiproxyServer.Builder builder) {
    this.builder = builder;
  }

  /**
   * Returns the running server.
   *
   * @throws IllegalStateException if called outside a test or a lifecycle method
   */
  public ToxiproxyServer server() {
    if (server == null) {
      throw new IllegalStateException(
          "the Toxiproxy server runs during tests only: access it in a test or a lifecycle method,"
              + " and annotate the extension's field with @RegisterExtension");
    }
    return server;
  }

  /**
   * Returns a new toxiproxy-java client for the running server.
   *
   * @throws IllegalStateException if called outside a test or a lifecycle method
   */
  public ToxiproxyClient client() {
    return new ToxiproxyClient(server().address().getHostString(), server().port());
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (classes++ == 0) {
      start();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (server == null) {
      start();
    }
    before.clear();
    server().proxies().forEach(view -> before.add(view.proxy().name()));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (classes == 0) {
      stop();
      return;
    }
    for (FullProxyView view : server().proxies()) {
      String name = view.proxy().name();
      if (!before.contains(name)) {
        server().delete(name);
      }
    }
    server()
        .change(
            server().proxies().stream()
                .map(view -> ProxyChange.healed(view.proxy().name()))
                .toList());
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (--classes == 0) {
      stop();
    }
  }

  private void start() {
    try {
      server = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void stop() {
    if (server != null) {
      server.close();
      server = null;
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == ToxiproxyServer.class || type == ToxiproxyClient.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    boolean wantsServer = parameter.getParameter().getType() == ToxiproxyServer.class;
    return wantsServer ? server() : client();
  }
}
