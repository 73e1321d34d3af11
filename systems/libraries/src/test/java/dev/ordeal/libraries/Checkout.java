package dev.ordeal.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;

/**
 * A server that requests a quote and then a charge for each order. The buggy version retries a
 * failed charge, which may have taken effect. Its Netty is the shaded one of Ratis.
 */
public final class Checkout {

  enum Transport {
    SOCKET,
    SEND,
    SEND_ASYNC,
    NETTY_NIO,
    NETTY_EPOLL
  }

  private interface Payments {
    void post(String path) throws IOException, InterruptedException, ExecutionException;
  }

  private Checkout() {}

  /** The arguments are its port, that of the payments, the transport, and whether to retry. */
  public static void main(String[] arguments) throws IOException {
    Payments payments = client(Transport.valueOf(arguments[2]), address(arguments[1]));
    boolean retries = Boolean.parseBoolean(arguments[3]);
    var server = HttpServer.create(address(arguments[0]), 0);
    server.createContext(
        "/order",
        exchange -> {
          String charge = "/charge?" + exchange.getRequestURI().getQuery();
          boolean isPaid = false;
          if (succeeds(payments, "/quote")) {
            isPaid = succeeds(payments, charge) || (retries && succeeds(payments, charge));
          }
          respond(exchange, isPaid ? 200 : 500);
        });
    server.start();
  }

  private static void respond(HttpExchange exchange, int status) throws IOException {
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  private static InetSocketAddress address(String port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
  }

  private static boolean succeeds(Payments payments, String path) {
    try {
      payments.post(path);
      return true;
    } catch (IOException | InterruptedException | ExecutionException failure) {
      return false;
    }
  }

  @SuppressWarnings("deprecation") // Netty 4.1 has only these event loops.
  private static Payments client(Transport transport, InetSocketAddress to) {
    return switch (transport) {
      case SOCKET -> path -> post(to, path);
      case SEND, SEND_ASYNC -> jdk(to, transport == Transport.SEND_ASYNC);
      case NETTY_NIO -> netty(to, new NioEventLoopGroup(1), NioSocketChannel.class);
      case NETTY_EPOLL -> netty(to, new EpollEventLoopGroup(1), EpollSocketChannel.class);
    };
  }

  private static byte[] request(String path) {
    return ("POST " + path + " HTTP/1.0\r\n\r\n").getBytes(UTF_8);
  }

  /** Sends a request over a plain socket, and throws unless its status is 200. */
  static void post(InetSocketAddress to, String path) throws IOException {
    try (var socket = new Socket(to.getAddress(), to.getPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request(path));
      if (!new String(socket.getInputStream().readNBytes(12), UTF_8).endsWith("200")) {
        throw new IOException("the request failed");
      }
    }
  }

  private static Payments jdk(InetSocketAddress to, boolean isAsync) {
    var http = HttpClient.newHttpClient();
    return path -> {
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + to.getPort() + path))
              .POST(HttpRequest.BodyPublishers.noBody())
              .build();
      if (isAsync) {
        http.sendAsync(request, BodyHandlers.discarding()).get();
      } else {
        http.send(request, BodyHandlers.discarding());
      }
    };
  }

  /** Returns a client that relies on Netty to close a connection that has failed. */
  private static Payments netty(
      InetSocketAddress to, EventLoopGroup loop, Class<? extends Channel> type) {
    return path -> {
      var response = new CompletableFuture<Boolean>();
      var handler =
          new SimpleChannelInboundHandler<Object>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, Object bytes) {
              response.complete(true);
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
              response.completeExceptionally(new IOException("no response"));
            }
          };
      var channel =
          new Bootstrap().group(loop).channel(type).handler(handler).connect(to).sync().channel();
      channel.writeAndFlush(Unpooled.wrappedBuffer(request(path))).get();
      response.get();
      channel.close().get();
    };
  }
}
