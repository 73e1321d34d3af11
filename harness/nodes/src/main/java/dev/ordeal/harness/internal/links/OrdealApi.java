package dev.ordeal.harness.internal.links;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * An HTTP client for Ordeal's extensions to the Toxiproxy API, which the Toxiproxy client library
 * does not support.
 */
final class OrdealApi {
  private final ControlAddress address;
  private final Duration bound;

  OrdealApi(ControlAddress address, Duration bound) {
    this.address = address;
    this.bound = bound;
  }

  /** Returns a client with another timeout. */
  OrdealApi within(Duration timeout) {
    return new OrdealApi(address, timeout);
  }

  /** Returns whether the server supports Ordeal's extensions. */
  boolean isThere() throws IOException {
    return call("/ordeal/proxies").getResponseCode() == HttpURLConnection.HTTP_OK;
  }

  JsonElement get(String path) throws IOException {
    return read(call(path));
  }

  JsonElement delete(String path) throws IOException {
    var delete = call(path);
    delete.setRequestMethod("DELETE");
    return read(delete);
  }

  JsonElement post(String path, JsonElement body) throws IOException {
    var post = call(path);
    post.setRequestMethod("POST");
    post.setRequestProperty("Content-Type", "application/json");
    post.setDoOutput(true);
    try (var out = post.getOutputStream()) {
      out.write(body.toString().getBytes(StandardCharsets.UTF_8));
    }
    return read(post);
  }

  private HttpURLConnection call(String path) throws IOException {
    var url = URI.create("http://" + address.server() + address.prefix() + path).toURL();
    var call = (HttpURLConnection) url.openConnection();
    call.setConnectTimeout((int) bound.toMillis());
    call.setReadTimeout((int) bound.toMillis());
    return call;
  }

  private JsonElement read(HttpURLConnection call) throws IOException {
    boolean isRefused = call.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
    try (var body = isRefused ? call.getErrorStream() : call.getInputStream()) {
      var text = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
      if (isRefused) {
        var path = call.getURL().getFile().substring(address.prefix().length());
        throw new IOException(
            path + " responded with status " + call.getResponseCode() + ": " + text);
      }
      return text.isEmpty() ? JsonNull.INSTANCE : JsonParser.parseString(text);
    }
  }
}
