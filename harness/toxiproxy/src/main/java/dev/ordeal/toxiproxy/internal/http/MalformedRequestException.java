package dev.ordeal.toxiproxy.internal.http;

import java.io.IOException;

/** Thrown when a request is not valid HTTP/1.1, or exceeds the server's size limits. */
final class MalformedRequestException extends IOException {
  private static final long serialVersionUID = 1L;

  MalformedRequestException(String why) {
    super(why);
  }
}
