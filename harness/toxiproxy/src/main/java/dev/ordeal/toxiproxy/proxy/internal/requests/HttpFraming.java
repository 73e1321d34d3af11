package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds the boundaries of the HTTP/1.1 messages in one direction of a connection (RFC 9112). It
 * only observes the bytes, and keeps at most one line of them.
 */
public final class HttpFraming {
  /** Why {@link #advance} stopped. */
  public enum Step {
    /** The buffer is used up. */
    MORE,
    /** The head has ended. The caller must call {@link #beginBody}. */
    HEAD,
    /** The message has ended. */
    END,
    /** The stream is not HTTP/1.1. */
    INVALID
  }

  private enum State {
    START_LINE,
    HEADERS,
    BODY,
    CHUNK_SIZE,
    CHUNK,
    CHUNK_END,
    TRAILERS
  }

  private static final Pattern REQUEST = Pattern.compile("(?!CONNECT )[A-Z-]+ \\S+ HTTP/1\\.1");
  private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.[01] [1-5][0-9]{2}(?s: .*)?");
  public static final int STATUS_AT = "HTTP/1.1 ".length();
  private static final int LONGEST_LINE = 64 << 10;
  private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,18}");
  private static final Pattern HEXADECIMAL = Pattern.compile("[0-9a-fA-F]{1,15}");

  private final Pattern startLines;
  private final StringBuilder line = new StringBuilder();
  private State state = State.START_LINE;
  private String startLine = "";
  private long left;
  private boolean isChunked;
  private boolean closes;
  private boolean expectsContinue;
  private boolean upgradesToHttp2;

  private HttpFraming(Pattern startLines) {
    this.startLines = startLines;
  }

  public static HttpFraming ofRequests() {
    return new HttpFraming(REQUEST);
  }

  public static HttpFraming ofResponses() {
    return new HttpFraming(RESPONSE);
  }

  /** Returns the status of the current response. */
  public int status() {
    return Integer.parseInt(startLine, STATUS_AT, STATUS_AT + 3, 10);
  }

  /** Returns whether the status of the current response allows a body. */
  public boolean allowsBody() {
    return status() >= 200 && status() != 204 && status() != 304;
  }

  /** Returns whether the next byte begins a message. */
  public boolean isBetweenMessages() {
    return state == State.START_LINE && line.isEmpty();
  }

  /** Returns the valid start line with which the buffer begins, or "". Consumes nothing. */
  public String peek(ByteBuffer bytes) {
    var first = new StringBuilder();
    for (int at = bytes.position(); at < bytes.limit(); at++) {
      char next = (char) (bytes.get(at) & 0xff);
      if (next == '\n') {
        String text = first.toString().stripTrailing();
        return startLines.matcher(text).matches() ? text : "";
      }
      first.append(next);
    }
    return "";
  }

  public String startLine() {
    return startLine;
  }

  /** Returns whether the head has a Content-Length that delimits the body. */
  public boolean hasLength() {
    return left >= 0 && !isChunked;
  }

  /** Returns whether the head announces that the connection ends after this exchange. */
  public boolean closes() {
    return closes;
  }

  public boolean expectsContinue() {
    return expectsContinue;
  }

  /** Returns whether the head offers or accepts an upgrade to HTTP/2. */
  public boolean upgradesToHttp2() {
    return upgradesToHttp2;
  }

  /**
   * Continues after the head.
   *
   * @param isPossible false for a response that never has a body, whatever its head says
   * @param lengthByDefault the length of a body that the head does not delimit
   */
  public void beginBody(boolean isPossible, long lengthByDefault) {
    state = isPossible && isChunked ? State.CHUNK_SIZE : State.BODY;
    if (!isPossible) {
      left = 0;
    } else if (left < 0) {
      left = lengthByDefault;
    }
  }

  /** Consumes bytes up to the end of the head, of the message or of the buffer. */
  public Step advance(ByteBuffer bytes) {
    Step step = Step.MORE;
    while (step == Step.MORE) {
      if (state == State.BODY && left == 0) {
        state = State.START_LINE;
        return Step.END;
      } else if (!bytes.hasRemaining()) {
        return Step.MORE;
      } else if (state == State.BODY || state == State.CHUNK) {
        skip(bytes);
      } else {
        step = take((char) (bytes.get() & 0xff));
      }
    }
    return step;
  }

  private void skip(ByteBuffer bytes) {
    int count = (int) Math.min(left, bytes.remaining());
    bytes.position(bytes.position() + count);
    left -= count;
    if (left == 0 && state == State.CHUNK) {
      state = State.CHUNK_END;
    }
  }

  private Step take(char next) {
    if (next != '\n') {
      boolean isForeign = isBetweenMessages() && (next < 'A' || next > 'Z');
      line.append(next);
      return isForeign || line.length() > LONGEST_LINE ? Step.INVALID : Step.MORE;
    }
    String text = line.toString().stripTrailing();
    line.setLength(0);
    return switch (state) {
      case START_LINE -> begin(text);
      case HEADERS -> text.isEmpty() ? Step.HEAD : header(text.toLowerCase(Locale.ROOT));
      case CHUNK_SIZE -> chunk(text.split(";", 2)[0].strip());
      case CHUNK_END -> enter(State.CHUNK_SIZE, text.isEmpty() ? Step.MORE : Step.INVALID);
      default -> text.isEmpty() ? enter(State.START_LINE, Step.END) : Step.MORE;
    };
  }

  private Step enter(State next, Step step) {
    state = next;
    return step;
  }

  private Step begin(String text) {
    startLine = text;
    left = -1;
    isChunked = false;
    closes = text.startsWith("HTTP/1.0");
    expectsContinue = false;
    upgradesToHttp2 = false;
    return enter(State.HEADERS, startLines.matcher(text).matches() ? Step.MORE : Step.INVALID);
  }

  private Step header(String text) {
    int colon = text.indexOf(':');
    String value = text.substring(colon + 1).strip();
    switch (text.substring(0, Math.max(0, colon))) {
      case "content-length" -> {
        if (!DECIMAL.matcher(value).matches()) {
          return Step.INVALID;
        }
        left = Long.parseLong(value);
      }
      case "transfer-encoding" -> isChunked = value.endsWith("chunked");
      case "connection" -> closes |= value.contains("close");
      case "expect" -> expectsContinue = value.equals("100-continue");
      case "upgrade" -> upgradesToHttp2 = value.contains("h2c");
      default -> {}
    }
    return Step.MORE;
  }

  private Step chunk(String size) {
    if (!HEXADECIMAL.matcher(size).matches()) {
      return Step.INVALID;
    }
    left = Long.parseLong(size, 16);
    return enter(left == 0 ? State.TRAILERS : State.CHUNK, Step.MORE);
  }
}
