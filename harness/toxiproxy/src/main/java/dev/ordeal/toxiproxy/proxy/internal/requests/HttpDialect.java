package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.HttpFraming.Step;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/** HTTP/1.1. A request or a final response counts at the end of its head. */
final class HttpDialect extends Dialect {
  private static final Pattern START = Pattern.compile("[A-Z-]+ (?:[/*]|http)");

  private final HttpFraming requests = HttpFraming.ofRequests();
  private final HttpFraming responses = HttpFraming.ofResponses();
  private boolean isUpgraded;

  HttpDialect() {
    super("http");
  }

  static boolean begins(String first) {
    return START.matcher(first).lookingAt();
  }

  @Override
  boolean fromClient(ByteBuffer bytes) {
    return read(bytes, requests, client, this::request);
  }

  @Override
  boolean fromServer(ByteBuffer bytes) {
    return read(bytes, responses, server, this::response);
  }

  private boolean read(ByteBuffer bytes, HttpFraming framing, Cursor cursor, Runnable atHead) {
    Step step = isUpgraded ? Step.INVALID : Step.END;
    while (!isUpgraded && step != Step.INVALID && (step == Step.HEAD || bytes.hasRemaining())) {
      if (framing.isBetweenMessages()) {
        cursor.message = cursor.read + bytes.position();
      }
      step = framing.advance(bytes);
      if (step == Step.HEAD) {
        atHead.run();
      }
    }
    return step != Step.INVALID;
  }

  private void request() {
    requests.beginBody(true, 0);
    send(HttpCalls.ofLine(requests.startLine()));
  }

  private void response() {
    boolean isHead = oldest().filter(call -> call.verb().equals("HEAD")).isPresent();
    responses.beginBody(!isHead && responses.allowsBody(), Long.MAX_VALUE);
    isUpgraded = responses.status() == 101;
    if (responses.status() >= 200 || (isUpgraded && !responses.upgradesToHttp2())) {
      respond();
    }
  }
}
