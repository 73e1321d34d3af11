package dev.ordeal.toxiproxy;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.google.gson.Gson;
import dev.ordeal.toxiproxy.internal.certificates.SelfSigned;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.certificates.Trust;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A third-party server that echoes requests, and its usual client, both with default settings. */
interface RealApi extends AutoCloseable {
  TlsIdentity IDENTITY = SelfSigned.generate(List.of("localhost", "127.0.0.1"));
  String OK = "200";
  String BROKEN = "broken";
  String TIMEOUT = "timeout";

  /** The ways in which a client and a server can talk. */
  enum Protocol {
    H2C_UPGRADE,
    HTTPS_1_1,
    HTTPS_2,
    GRPC,
    GRPC_TLS;

    /** Starts a server, and connects a client to it through the rig's proxy. */
    RealApi behind(Rig rig) throws IOException {
      boolean isTls = this != H2C_UPGRADE && this != GRPC;
      if (isTls) {
        terminateTls(rig);
      }
      rig.wire().post("/ordeal/change", "[{\"name\":\"p\",\"keep_ends\":true}]");
      return this == GRPC || this == GRPC_TLS ? new GrpcApi(rig, isTls) : new HttpApi(rig, this);
    }
  }

  /**
   * Sends a request, and returns its HTTP status, {@link #BROKEN} or {@link #TIMEOUT}. It throws if
   * the response is wrong.
   */
  String call(String id, String body, Duration timeout) throws InterruptedException;

  /** Returns the ids of the requests that the server has processed. */
  Set<String> processed();

  @Override
  void close();

  static void terminateTls(Rig rig) throws IOException {
    var settings =
        Map.of(
            "proxies", List.of("p"),
            "certificate", IDENTITY.certificatePem(),
            "key", IDENTITY.privateKeyPem());
    rig.wire().post("/ordeal/tls", new Gson().toJson(settings)).is(204, "");
  }

  static TrustManager[] trust() {
    return Trust.only(List.of(IDENTITY));
  }

  static SSLContext context() {
    return Trust.context(IDENTITY.keyManagers(), trust());
  }

  /** WireMock and the JDK's client. */
  final class HttpApi implements RealApi {
    private static final WireMockServer SERVER = start();

    private final HttpClient client;
    private final HttpClient.Version version;
    private final String url;

    private static WireMockServer start() {
      var server =
          new WireMockServer(options().bindAddress("127.0.0.1").dynamicPort().dynamicHttpsPort());
      server.start();
      server.stubFor(
          any(anyUrl()).willReturn(ok("{{{request.body}}}").withTransformers("response-template")));
      return server;
    }

    private static String text(HttpResponse<byte[]> response) throws IOException {
      var bytes = new ByteArrayInputStream(response.body());
      boolean isCompressed = response.headers().allValues("Content-Encoding").contains("gzip");
      return new String(
          (isCompressed ? new GZIPInputStream(bytes) : bytes).readAllBytes(),
          StandardCharsets.UTF_8);
    }

    HttpApi(Rig rig, Protocol protocol) throws IOException {
      boolean isTls = protocol != Protocol.H2C_UPGRADE;
      SERVER.resetRequests();
      rig.proxy.setUpstream("127.0.0.1:" + (isTls ? SERVER.httpsPort() : SERVER.port()));
      version =
          protocol == Protocol.HTTPS_1_1 ? HttpClient.Version.HTTP_1_1 : HttpClient.Version.HTTP_2;
      client = HttpClient.newBuilder().sslContext(context()).version(version).build();
      url = (isTls ? "https" : "http") + "://127.0.0.1:" + rig.port() + "/";
    }

    @Override
    public String call(String id, String body, Duration timeout) throws InterruptedException {
      var content = body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
      var request = HttpRequest.newBuilder(URI.create(url + id)).timeout(timeout).POST(content);
      request.header("Accept-Encoding", body.length() % 2 == 0 ? "identity" : "gzip");
      try {
        var response = client.send(request.build(), BodyHandlers.ofByteArray());
        if (response.statusCode() == 200
            && !(text(response).equals(body) && response.version() == version)) {
          throw new AssertionError("wrong response to " + id + " in " + response.version());
        }
        return Integer.toString(response.statusCode());
      } catch (HttpTimeoutException late) {
        return TIMEOUT;
      } catch (IOException broken) {
        return BROKEN;
      }
    }

    @Override
    public Set<String> processed() {
      return SERVER.getAllServeEvents().stream()
          .map(event -> event.getRequest().getUrl().substring(1))
          .collect(Collectors.toSet());
    }

    @Override
    public void close() {}
  }

  /** A server and a channel of grpc-java. */
  final class GrpcApi implements RealApi {
    static final MethodDescriptor<String, String> UNARY = method("Unary", MethodType.UNARY);
    static final MethodDescriptor<String, String> STREAM =
        method("Stream", MethodType.BIDI_STREAMING);

    final ManagedChannel channel;
    private final Set<String> processed = ConcurrentHashMap.newKeySet();
    private final Server server;

    private static MethodDescriptor<String, String> method(String name, MethodType type) {
      var text =
          new MethodDescriptor.Marshaller<String>() {
            @Override
            public InputStream stream(String value) {
              return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
            }

            @Override
            public String parse(InputStream in) {
              try {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
              } catch (IOException failure) {
                throw new UncheckedIOException(failure);
              }
            }
          };
      return MethodDescriptor.newBuilder(text, text)
          .setFullMethodName("Echo/" + name)
          .setType(type)
          .build();
    }

    GrpcApi(Rig rig, boolean isTls) throws IOException {
      var service =
          ServerServiceDefinition.builder("Echo")
              .addMethod(
                  UNARY,
                  ServerCalls.asyncUnaryCall((request, responses) -> {
                    echo(responses).onNext(request);
                    responses.onCompleted();
                  }))
              .addMethod(STREAM, ServerCalls.asyncBidiStreamingCall(this::echo));
      server =
          NettyServerBuilder.forAddress(
                  new InetSocketAddress("127.0.0.1", 0),
                  isTls
                      ? TlsServerCredentials.newBuilder().keyManager(IDENTITY.keyManagers()).build()
                      : InsecureServerCredentials.create())
              .addService(service.build())
              .build()
              .start();
      rig.proxy.setUpstream("127.0.0.1:" + server.getPort());
      channel =
          Grpc.newChannelBuilder(
                  "127.0.0.1:" + rig.port(),
                  isTls
                      ? TlsChannelCredentials.newBuilder().trustManager(trust()).build()
                      : InsecureChannelCredentials.create())
              .build();
    }

    private StreamObserver<String> echo(StreamObserver<String> responses) {
      return new StreamObserver<>() {
        @Override
        public void onNext(String request) {
          processed.add(request.split(" ", 2)[0]);
          responses.onNext(request);
        }

        @Override
        public void onError(Throwable cancelled) {
          processed.add("cancelled");
        }

        @Override
        public void onCompleted() {
          responses.onCompleted();
        }
      };
    }

    @Override
    public String call(String id, String body, Duration timeout) {
      var options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
      options = body.length() % 2 == 0 ? options : options.withCompression("gzip");
      String request = id + " " + body;
      try {
        if (!ClientCalls.blockingUnaryCall(channel, UNARY, options, request).equals(request)) {
          throw new AssertionError("wrong response to " + id);
        }
        return OK;
      } catch (StatusRuntimeException failure) {
        boolean isInjected = "injected by Ordeal".equals(failure.getStatus().getDescription());
        return switch (failure.getStatus().getCode()) {
          case DEADLINE_EXCEEDED -> TIMEOUT;
          case RESOURCE_EXHAUSTED -> "429";
          case INTERNAL -> isInjected ? "500" : BROKEN;
          case UNAVAILABLE -> isInjected ? "503" : "disconnected";
          default -> failure.toString();
        };
      }
    }

    @Override
    public Set<String> processed() {
      return processed;
    }

    @Override
    public void close() {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
