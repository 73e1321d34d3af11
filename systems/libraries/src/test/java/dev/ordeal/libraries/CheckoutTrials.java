package dev.ordeal.libraries;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.libraries.Checkout.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.springframework.boot.loader.launch.JarLauncher;

/** A payment service that counts charges, and trials of a {@link Checkout} that uses it. */
final class CheckoutTrials implements AutoCloseable {
  static final String DOUBLE_CHARGE = "double-charge";

  private final Map<String, Long> charges = new ConcurrentHashMap<>();
  private final AtomicLong orders = new AtomicLong();
  private final HttpServer payments;

  CheckoutTrials() throws IOException {
    payments = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    payments.createContext(
        "/",
        exchange -> {
          charges.merge(exchange.getRequestURI().toString(), 1L, Long::sum);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    payments.start();
  }

  static JavaCommand plain() {
    return JavaCommand.of(Checkout.class).withTests().archived(false);
  }

  /** Packs a jar with Spring Boot's layout, and returns the command that runs its launcher. */
  static JavaCommand launched(Path folder) throws IOException, URISyntaxException {
    Path jar = Files.copy(source(JarLauncher.class), folder.resolve("checkout.jar"));
    String classes = Checkout.class.getPackageName().replace('.', '/');
    try (var zip = FileSystems.newFileSystem(jar, Map.of("noCompression", true));
        var own = Files.newDirectoryStream(source(Checkout.class).resolve(classes), "Checkout*")) {
      Files.writeString(
          zip.getPath("META-INF/MANIFEST.MF"),
          "Manifest-Version: 1.0\nMain-Class: %s\nStart-Class: %s\n"
              .formatted(JarLauncher.class.getName(), Checkout.class.getName()));
      Path target = Files.createDirectories(zip.getPath("BOOT-INF/classes", classes));
      for (Path file : own) {
        Files.copy(file, target.resolve(file.getFileName().toString()));
      }
      Path libraries = Files.createDirectories(zip.getPath("BOOT-INF/lib"));
      Files.copy(source(Channel.class), libraries.resolve("netty.jar"));
    }
    return JavaCommand.of(JarLauncher.class).classPath(jar.toString()).archived(false);
  }

  private static Path source(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  Trial of(Trial trial, JavaCommand command, Transport transport, boolean retries) {
    return of(trial, Service.java("app", command), transport, retries);
  }

  Stack stack(Service server, Transport transport, boolean retries) {
    var pay = Service.running("pay", () -> "127.0.0.1:" + payments.getAddress().getPort());
    var app = server.arguments("${port}", "${pay.port}", transport.name(), "" + retries);
    return Stack.of(app.http().dependsOn(pay.http()));
  }

  Trial of(Trial trial, Service server, Transport transport, boolean retries) {
    var client =
        Outcomes.standard().connector(node -> Client.on("order", op -> op.ok(order(node))));
    var order = Generators.invoke("order");
    return trial
        .on(stack(server, transport, retries))
        .workload(
            new Workload(
                "orders",
                client,
                order.repeat().rate(20),
                order.repeat().rate(10).untilOk(),
                "charged once",
                CheckoutTrials::isChargedOnce))
        .concurrency(1);
  }

  /** Returns the id of the order of each charge. */
  List<Long> charged() {
    var ids = new ArrayList<Long>();
    charges.forEach((uri, times) -> {
      if (uri.startsWith("/charge?")) {
        long id = Long.parseLong(uri.substring("/charge?".length()));
        ids.addAll(Collections.nCopies(times.intValue(), id));
      }
    });
    return ids;
  }

  /** Places an order, and returns how often it was charged. */
  long order(Node node) throws IOException {
    long id = orders.incrementAndGet();
    Checkout.post(node.address(), "/order?" + id);
    return charges.getOrDefault("/charge?" + id, 0L);
  }

  private static Verdict isChargedOnce(History history) {
    return Verdict.of(
        history.stream()
            .filter(op -> op.type() == Op.Type.OK && op.value() instanceof Long times && times > 1)
            .map(op -> Anomaly.of(DOUBLE_CHARGE, "an order was charged twice", op))
            .toList());
  }

  @Override
  public void close() {
    payments.stop(0);
  }
}
