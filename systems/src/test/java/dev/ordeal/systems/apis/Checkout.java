package dev.ordeal.systems.apis;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.grpc.CallOptions;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** An application that charges for each order, through a client with default settings. */
public final class Checkout {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  enum Mode {
    CORRECT,
    /** Repeats a failed charge, although it may have been made. */
    RETRIES,
    NO_TIMEOUT
  }

  private final Predicate<String> charge;
  private final Mode mode;
  private final HttpServer server;

  /** Starts the application. The scheme of {@code pay} is http, https, grpc or grpcs. */
  Checkout(InetSocketAddress listen, URI pay, Mode mode) throws IOException {
    this.mode = mode;
    this.charge = pay.getScheme().startsWith("grpc") ? grpc(pay) : http(pay);
    server = HttpServer.create(listen, 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", this::order);
    server.start();
  }

  /** Takes the host, the port, the URL of the payment service and the mode. */
  public static void main(String[] args) throws IOException {
    var listen = new InetSocketAddress(args[0], Integer.parseInt(args[1]));
    var _ = new Checkout(listen, URI.create(args[2]), Mode.valueOf(args[3]));
  }

  private Predicate<String> http(URI pay) {
    var client = HttpClient.newHttpClient();
    return id -> {
      var request = HttpRequest.newBuilder(pay.resolve("/" + id));
      request.POST(HttpRequest.BodyPublishers.noBody());
      if (mode != Mode.NO_TIMEOUT) {
        request.timeout(TIMEOUT);
      }
      try {
        return client.send(request.build(), BodyHandlers.discarding()).statusCode() == 200;
      } catch (IOException | InterruptedException failure) {
        System.out.println(id + ": " + failure);
        return false;
      }
    };
  }

  private Predicate<String> grpc(URI pay) {
    var builder = ManagedChannelBuilder.forTarget(pay.getAuthority());
    var channel = (pay.getScheme().equals("grpc") ? builder.usePlaintext() : builder).build();
    return id -> {
      var options =
          mode == Mode.NO_TIMEOUT
              ? CallOptions.DEFAULT
              : CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      try {
        return ClientCalls.blockingUnaryCall(channel, GrpcPayments.CHARGE, options, id).equals(id);
      } catch (StatusRuntimeException failure) {
        System.out.println(id + ": " + failure);
        return false;
      }
    };
  }

  private void order(HttpExchange exchange) throws IOException {
    try (exchange) {
      String id = exchange.getRequestURI().getPath().substring(1);
      boolean isDone = id.isEmpty() || charge.test(id) || (mode == Mode.RETRIES && charge.test(id));
      exchange.sendResponseHeaders(isDone ? 200 : 500, -1);
    }
  }

  InetSocketAddress address() {
    return server.getAddress();
  }

  void stop() {
    server.stop(0);
  }
}
