package dev.ordeal.toxiproxy.internal.http;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.function.Function;

/** Responds to each request as the original Toxiproxy at another address does. */
record OtherServer(InetSocketAddress address) implements Function<Request, Response> {
  @Override
  public Response apply(Request request) {
    try {
      var uri =
          new URI(
              "http", null, address.getHostString(), address.getPort(), request.path(), null, null);
      var call = (HttpURLConnection) uri.toURL().openConnection();
      call.setRequestMethod(request.method());
      if (request.body().length > 0) {
        call.setDoOutput(true);
        call.getOutputStream().write(request.body());
      }
      int status = call.getResponseCode();
      boolean isRefused = status >= HttpURLConnection.HTTP_BAD_REQUEST;
      try (var body = isRefused ? call.getErrorStream() : call.getInputStream()) {
        return new Response(status, Map.of(), body == null ? new byte[0] : body.readAllBytes());
      }
    } catch (IOException | URISyntaxException failure) {
      return Response.plain(503, "the Toxiproxy server did not respond: " + failure);
    }
  }
}
