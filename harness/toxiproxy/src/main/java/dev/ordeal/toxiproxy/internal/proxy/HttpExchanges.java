package dev.ordeal.toxiproxy.internal.proxy;

import static dev.ordeal.toxiproxy.proxy.internal.requests.HttpFraming.STATUS_AT;

import dev.ordeal.toxiproxy.internal.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.internal.proxy.ConnectionFaults.Active;
import dev.ordeal.toxiproxy.internal.toxic.End;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import dev.ordeal.toxiproxy.proxy.internal.requests.HttpCalls;
import dev.ordeal.toxiproxy.proxy.internal.requests.HttpFraming;
import dev.ordeal.toxiproxy.proxy.internal.requests.HttpFraming.Step;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Follows the HTTP/1.1 requests and responses of one connection, and replaces some of them with
 * errors. It follows every connection from its first byte, because a fault may be added later.
 *
 * <p>No byte is ever held back: a message is chosen only if its first read contains its whole start
 * line. An upgrade to HTTP/2 ends the work of this class. Once the connection turns out to carry
 * anything else, all its data passes unchanged.
 */
final class HttpExchanges {
  private static final int MOST_PIPELINED = 1024;
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final ConnectionFaults faults;
  private final Connection connection;
  private final Outlet upstream;
  private final Outlet downstream;
  private final HttpFraming requests = HttpFraming.ofRequests();
  private final HttpFraming responses = HttpFraming.ofResponses();

  /** The forwarded requests that await the end of their responses. */
  private final Queue<Call> awaited = new ArrayDeque<>();

  /** The fault that discards the current request. */
  private @Nullable Active rejecting;

  /** The fault that discards the current response. */
  private @Nullable Active replacing;

  private boolean isForeign;
  private boolean isUpgraded;

  HttpExchanges(Exchanges.Parts parts) {
    this.faults = parts.faults();
    this.connection = parts.connection();
    this.upstream = parts.upstream();
    this.downstream = parts.downstream();
  }

  /** Returns whether the connection has turned out to carry another protocol. */
  boolean isForeign() {
    return isForeign;
  }

  /** Returns whether the server has agreed to continue in HTTP/2. */
  boolean isUpgraded() {
    return isUpgraded;
  }

  Call lastRequest() {
    return HttpCalls.ofLine(requests.startLine());
  }

  /** Returns whether these bytes of the server are known to precede the response to a request. */
  boolean isInterim(ByteBuffer bytes) {
    return isWithinRequest()
        || (!isForeign
            && requests.upgradesToHttp2()
            && responses.peek(bytes).startsWith("101", STATUS_AT));
  }

  /** Returns whether the connection is known to carry HTTP, and the request is still incomplete. */
  boolean isWithinRequest() {
    return !isForeign && !awaited.isEmpty() && !requests.isBetweenMessages();
  }

  /** Forwards the client's bytes, and returns those that are already HTTP/2. */
  ByteBuffer fromClient(ByteBuffer bytes) {
    boolean edits = !isForeign && (!faults.isEmpty() || rejecting != null || isUpgraded);
    ByteBuffer rest = isForeign ? bytes : bytes.duplicate();
    for (Step step = Step.END; !isForeign && hasMore(step, rest); ) {
      // An error must not overtake the response to a pipelined request.
      if (edits && requests.isBetweenMessages() && awaited.isEmpty() && downstream.hasRoom()) {
        String line = requests.peek(rest);
        rejecting = line.isEmpty() ? null : faults.draw(Kind.HTTP_BEFORE, HttpCalls.ofLine(line));
      }
      int from = rest.position();
      step = requests.advance(rest);
      if (edits && rejecting == null) {
        upstream.send(rest.slice(from, rest.position() - from));
      }
      afterRequest(step);
      if (isUpgraded && step == Step.END) {
        return rest;
      }
    }
    finish(upstream, edits, bytes, rest);
    return NOTHING;
  }

  private static boolean hasMore(Step last, ByteBuffer rest) {
    return last == Step.HEAD || rest.hasRemaining();
  }

  private static void finish(Outlet outlet, boolean edits, ByteBuffer bytes, ByteBuffer rest) {
    if (edits) {
      outlet.send(rest);
    } else {
      outlet.take(bytes);
    }
  }

  private void afterRequest(Step step) {
    boolean isHead = requests.startLine().startsWith("HEAD ");
    if (step == Step.INVALID || awaited.size() > MOST_PIPELINED) {
      giveUp();
    } else if (step == Step.HEAD) {
      faults.obstacles().sawHttp();
      requests.beginBody(true, 0);
      if (rejecting == null) {
        awaited.add(lastRequest());
      } else if (requests.expectsContinue()) {
        respond("HTTP/1.1 100 Continue\r\n\r\n");
      }
    } else if (step == Step.END && rejecting != null) {
      fail(rejecting, isHead, requests.closes());
      rejecting = null;
      if (requests.closes()) {
        downstream.endInput(End.FINISHED);
        upstream.endInput(End.FINISHED);
      }
    }
  }

  /** Forwards the server's bytes, and returns those that are already HTTP/2. */
  ByteBuffer fromServer(ByteBuffer bytes) {
    boolean edits =
        !isForeign && (!faults.isEmpty() || replacing != null || requests.upgradesToHttp2());
    ByteBuffer rest = isForeign ? bytes : bytes.duplicate();
    for (Step step = Step.END; !isForeign && hasMore(step, rest); ) {
      if (awaited.isEmpty()) {
        giveUp();
        break;
      }
      if (edits && responses.isBetweenMessages() && !isWithinRequest()) {
        String line = responses.peek(rest);
        replacing =
            line.isEmpty() || isInterim(line)
                ? null
                : faults.draw(Kind.HTTP_AFTER, awaited.element());
      }
      int from = rest.position();
      step = responses.advance(rest);
      if (edits && replacing == null) {
        downstream.send(rest.slice(from, rest.position() - from));
      }
      afterResponse(step);
      if (isUpgraded) {
        return rest;
      }
    }
    finish(downstream, edits, bytes, rest);
    return NOTHING;
  }

  private static boolean isInterim(String statusLine) {
    return statusLine.charAt(STATUS_AT) == '1';
  }

  private void afterResponse(Step step) {
    String line = responses.startLine();
    if (step == Step.INVALID) {
      giveUp();
    } else if (step == Step.HEAD && line.startsWith("101", STATUS_AT)) {
      isUpgraded = requests.upgradesToHttp2() && responses.upgradesToHttp2();
      if (!isUpgraded) {
        giveUp();
      }
    } else if (step == Step.HEAD) {
      boolean isHead = awaited.element().verb().equals("HEAD");
      boolean hasBody = !isHead && responses.allowsBody();
      if (replacing != null) {
        // A body without a length may never end, so the client must not reuse the connection.
        fail(replacing, isHead, responses.closes() || (hasBody && !responses.hasLength()));
      }
      responses.beginBody(hasBody, Long.MAX_VALUE);
    } else if (step == Step.END && !isInterim(line)) {
      replacing = null;
      // After an early response, the client may or may not send the rest of its request.
      isForeign = awaited.size() == 1 && isWithinRequest() && requests.expectsContinue();
      awaited.remove();
    }
  }

  /** Stops following the connection. If a part of a message was discarded, it cannot continue. */
  private void giveUp() {
    isForeign = true;
    if (rejecting != null || replacing != null) {
      connection.reset();
    }
  }

  private void fail(Active fault, boolean isHead, boolean closes) {
    fault.count();
    String reason = reason(fault.status());
    String body = reason + " (injected by Ordeal)\n";
    respond(
        "HTTP/1.1 "
            + fault.status()
            + " "
            + reason
            + "\r\nContent-Type: text/plain\r\nContent-Length: "
            + body.length()
            + (fault.status() == 429 ? "\r\nRetry-After: 1" : "")
            + (closes ? "\r\nConnection: close" : "")
            + "\r\n\r\n"
            + (isHead ? "" : body));
  }

  private static String reason(int status) {
    return switch (status) {
      case 429 -> "Too Many Requests";
      case 500 -> "Internal Server Error";
      case 502 -> "Bad Gateway";
      case 503 -> "Service Unavailable";
      case 504 -> "Gateway Timeout";
      default -> "Error";
    };
  }

  private void respond(String text) {
    downstream.send(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
  }
}
