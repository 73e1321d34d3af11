package booking;

import booking.payments.ChargeRequest;
import booking.payments.ChargeResponse;
import booking.payments.PaymentsGrpc;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The payment provider. It honours idempotency keys, and lists the charged bookings over HTTP. */
public final class PaymentStub extends PaymentsGrpc.PaymentsImplBase {
  private final Map<String, Long> charges = new ConcurrentHashMap<>();

  public static void main(String[] arguments) throws IOException {
    var stub = new PaymentStub();
    var admin =
        HttpServer.create(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[2])), 0);
    admin.createContext("/charges", stub::list);
    admin.start();
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    NettyServerBuilder.forAddress(address).addService(stub).build().start();
  }

  @Override
  public void charge(ChargeRequest request, StreamObserver<ChargeResponse> response) {
    charges.putIfAbsent(request.getIdempotencyKey(), request.getBookingId());
    response.onNext(ChargeResponse.getDefaultInstance());
    response.onCompleted();
  }

  private void list(HttpExchange exchange) throws IOException {
    try (exchange) {
      var rows = charges.values().stream().map(id -> "{\"booking\": " + id + "}").toList();
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(rows.toString().getBytes(StandardCharsets.UTF_8));
    }
  }
}
