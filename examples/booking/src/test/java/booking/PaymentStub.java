package booking;

import booking.payments.ChargeRequest;
import booking.payments.ChargeResponse;
import booking.payments.PaymentsGrpc;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The payment provider. It honours idempotency keys, and records the charged bookings. */
final class PaymentStub extends PaymentsGrpc.PaymentsImplBase implements AutoCloseable {
  private final Map<String, Long> charges = new ConcurrentHashMap<>();
  private final Server server;

  PaymentStub() throws IOException {
    var loopback = new InetSocketAddress("127.0.0.1", 0);
    server = NettyServerBuilder.forAddress(loopback).addService(this).build().start();
  }

  @Override
  public void charge(ChargeRequest request, StreamObserver<ChargeResponse> response) {
    charges.putIfAbsent(request.getIdempotencyKey(), request.getBookingId());
    response.onNext(ChargeResponse.getDefaultInstance());
    response.onCompleted();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  List<Long> charges() {
    return List.copyOf(charges.values());
  }

  /** Forgets the charges, because a fresh database generates the same ids again. */
  void reset() {
    charges.clear();
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
