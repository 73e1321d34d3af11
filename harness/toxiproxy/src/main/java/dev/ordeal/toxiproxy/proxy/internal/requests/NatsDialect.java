package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** NATS. The response to a publication is the message on its reply subject. */
final class NatsDialect extends FramedDialect {
  private static final Set<String> WITH_PAYLOAD = Set.of("PUB", "HPUB", "MSG", "HMSG");
  private static final Pattern SPACES = Pattern.compile("\\s+");

  private static final Pattern API_READ =
      Pattern.compile(
          "\\$JS\\.API\\.(?:INFO|DIRECT\\.GET"
              + "|(?:STREAM|CONSUMER)\\.(?:INFO|LIST|NAMES|MSG\\.GET))");

  private boolean isConnecting;

  NatsDialect() {
    super("nats");
  }

  /** Returns the first line with its end, or "" if it is incomplete. */
  private static String line(ByteBuffer buffer) {
    for (int at = 0; at < buffer.limit(); at++) {
      if (buffer.get(at) == '\n') {
        return text(buffer, 0, at + 1);
      }
    }
    return "";
  }

  private static String[] words(String line) {
    String[] words = SPACES.split(line.strip(), -1);
    words[0] = words[0].toUpperCase(Locale.ROOT);
    return words;
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    if (buffer.get(0) < ' ') {
      return FOREIGN;
    }
    String line = line(buffer);
    String[] words = words(line);
    return line.length()
        + (WITH_PAYLOAD.contains(words[0]) ? Long.parseLong(words[words.length - 1]) + 2 : 0);
  }

  @Override
  void request(ByteBuffer message) {
    String[] words = words(line(message));
    switch (words[0]) {
      case "CONNECT" -> client.mark();
      // Only the PONG confirms a CONNECT.
      case "PING" ->
          send(isConnecting ? shared("CONNECT", Role.HANDSHAKE) : shared("PING", Role.UPKEEP));
      case "SUB" -> send(oneWay("SUB", Role.HANDSHAKE));
      case "PUB" -> send(publication(words[1], words.length > 3), words[2]);
      case "HPUB" -> send(publication(words[1], words.length > 4), words[2]);
      default -> {}
    }
    isConnecting = words[0].equals("CONNECT");
  }

  private static Call publication(String subject, boolean hasReply) {
    if (subject.contains(".CONSUMER.MSG.NEXT.")) {
      return oneWay("NEXT", Role.READ);
    } else if (subject.startsWith("$JS.API.")) {
      return API_READ.matcher(subject).lookingAt()
          ? shared("JetStream API", Role.READ)
          : shared("JetStream change", Role.COMMIT);
    }
    return new Call(
        subject.startsWith("$JS.ACK.") ? "ACK" : "PUB",
        Role.COMMIT,
        hasReply ? Wait.SHARED : Wait.NONE);
  }

  @Override
  void response(ByteBuffer message) {
    String[] words = words(line(message));
    if (words[0].equals("PONG")) {
      respond();
    } else if (WITH_PAYLOAD.contains(words[0])) {
      respond(words[1]);
    }
  }
}
