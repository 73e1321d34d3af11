package dev.ordeal.systems.apis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.cluster.services.TlsCertificate;
import io.grpc.InsecureServerCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The gRPC interface of the payment service, whose messages are plain text. */
final class GrpcPayments implements MethodDescriptor.Marshaller<String> {
  static final MethodDescriptor<String, String> CHARGE =
      MethodDescriptor.newBuilder(new GrpcPayments(), new GrpcPayments())
          .setFullMethodName("Payments/Charge")
          .setType(MethodDescriptor.MethodType.UNARY)
          .build();

  /** Generates the certificate on first use, which is never in the application. */
  private static final class Own {
    static final TlsCertificate CERTIFICATE = TlsCertificate.generate();
  }

  /** Returns the server's own certificate. */
  static TlsCertificate certificate() {
    return Own.CERTIFICATE;
  }

  static Payments start(String scheme) throws IOException {
    var charges = new ConcurrentLinkedQueue<String>();
    var service =
        ServerServiceDefinition.builder("Payments")
            .addMethod(
                CHARGE,
                ServerCalls.asyncUnaryCall((id, response) -> {
                  charges.add(id);
                  response.onNext(id);
                  response.onCompleted();
                }));
    var server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials(scheme))
            .addService(service.build())
            .build()
            .start();
    return new Payments(scheme, server.getPort(), () -> List.copyOf(charges), server::shutdownNow);
  }

  private static ServerCredentials credentials(String scheme) throws IOException {
    if (scheme.equals("grpc")) {
      return InsecureServerCredentials.create();
    }
    var own = certificate();
    return TlsServerCredentials.create(bytes(own.certificatePem()), bytes(own.privateKeyPem()));
  }

  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  @Override
  public InputStream stream(String message) {
    return bytes(message);
  }

  @Override
  public String parse(InputStream in) {
    try {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
