package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import dev.ordeal.toxiproxy.proxy.internal.sessions.Redis;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Redis. A message is one element of RESP 2 or 3. */
final class RedisDialect extends FramedDialect {
  private static final int MOST_ARGUMENTS = 16;
  private static final int LONGEST_ARGUMENT = 300;
  private static final Set<String> HANDSHAKES =
      Set.of(
          "hello",
          "auth",
          "select",
          "client",
          "readonly",
          "command",
          "config",
          "script",
          "function");
  private static final Set<String> UPKEEP =
      Set.of("ping", "echo", "info", "role", "time", "cluster", "sentinel", "quit", "reset");
  private static final Set<String> OTHER_WRITES =
      Set.of("eval", "evalsha", "fcall", "publish", "spublish");

  /** The commands that are known to change no data. Any other may. */
  private static final Set<String> READS =
      Subjects.words(
          """
          bitcount bitfield_ro bitpos dbsize dump eval_ro evalsha_ro exists expiretime fcall_ro
          geodist geohash geopos georadius_ro georadiusbymember_ro geosearch get getbit getrange
          hexists hexpiretime hget hgetall hkeys hlen hmget hpexpiretime hpttl hrandfield hscan
          hstrlen httl hvals keys lcs lindex llen lpos lrange mget pexpiretime pfcount pttl
          randomkey scan scard sdiff sinter sintercard sismember smembers smismember sort_ro
          srandmember sscan strlen substr sunion touch ttl type xinfo xlen xpending xrange xread
          xrevrange zcard zcount
          zdiff zinter zintercard zlexcount zmscore zrandmember zrange zrangebylex zrangebyscore
          zrank zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion
          asking lastsave latency memory monitor object psync pubsub readwrite replconf slowlog sync
          unwatch wait waitaof watch json.get json.mget ts.get ts.mget ft.get ft.sugget
          """);

  private static final Pattern SUBSCRIPTION = Pattern.compile("[ps]?(?:un)?subscribe");
  private static final Pattern MESSAGE = Pattern.compile("[ps]?message");
  private static final Pattern BLOCKING = Pattern.compile("b[lrz]m?(?:pop|move).*|wait.*|monitor");

  /** The reads that begin with a key. The argument of an unknown command may be a secret. */
  private static final Pattern KEYED_READ =
      Pattern.compile(
          "m?get.*|[hlzx].*|geo.*|exists|p?ttl|type|watch|strlen"
              + "|s(?:members|m?ismember|card|scan)|.*\\..*");

  private final List<String> arguments = new ArrayList<>();
  private long argumentsLeft;
  private long elementsLeft;
  private boolean isWithinTransaction;
  private @Nullable Call lastWrite;
  private boolean hasSubscribed;
  private boolean skipsResponses;

  /** The type of a response whose first element shows whether it was requested, or else 0. */
  private byte undecided;

  RedisDialect() {
    super("redis");
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    return skipsResponses || (isOfClient && buffer.get(0) != (argumentsLeft > 0 ? '$' : '*'))
        ? FOREIGN
        : Redis.element(buffer);
  }

  private static long count(ByteBuffer header) {
    return Math.max(0, Long.parseLong(text(header, 1, header.limit() - 3)));
  }

  private static String content(ByteBuffer element) {
    String text = text(element, 0, Math.min(element.limit() - 2, LONGEST_ARGUMENT));
    return text.substring(text.indexOf('\n') + 1);
  }

  @Override
  void request(ByteBuffer element) {
    if (argumentsLeft == 0) {
      client.mark();
      arguments.clear();
      argumentsLeft = count(element);
      return;
    }
    if (arguments.size() < MOST_ARGUMENTS) {
      arguments.add(content(element));
    }
    if (--argumentsLeft == 0) {
      send(command(argument(0).toLowerCase(Locale.ROOT)));
    }
  }

  private Call command(String name) {
    String verb = Subjects.ofIdentifier(name).toUpperCase(Locale.ROOT);
    skipsResponses = name.equals("client") && argument(1).equalsIgnoreCase("reply");
    if (name.endsWith("subscribe")) {
      hasSubscribed = true;
      return new Call(verb, Role.HANDSHAKE, Wait.BLOCKING);
    } else if (HANDSHAKES.contains(name) || UPKEEP.contains(name)) {
      return new Call(verb, UPKEEP.contains(name) ? Role.UPKEEP : Role.HANDSHAKE, Wait.SHARED);
    } else if (name.equals("multi") || name.equals("exec") || name.equals("discard")) {
      Call write = name.equals("exec") ? lastWrite : null;
      isWithinTransaction = name.equals("multi");
      lastWrite = null;
      return write == null
          ? new Call(verb, Role.READ, Wait.SHARED)
          : new Call("EXEC after " + write.verb(), write.subject(), Role.COMMIT, Wait.SHARED);
    }
    boolean writes = !READS.contains(name);
    boolean blocks =
        BLOCKING.matcher(name).matches() || (name.startsWith("xread") && !after("block").isEmpty());
    Role role = !writes ? Role.READ : isWithinTransaction ? Role.WRITE : Role.COMMIT;
    var call =
        new Call(verb, Subjects.ofKey(key(name)), role, blocks ? Wait.BLOCKING : Wait.SHARED);
    Call previous = lastWrite;
    lastWrite = role == Role.WRITE ? call : previous;
    return previous == null ? call : call.after(previous.name());
  }

  private String key(String name) {
    return switch (name) {
      case "eval",
          "evalsha",
          "fcall",
          "eval_ro",
          "evalsha_ro",
          "fcall_ro",
          "blmpop",
          "bzmpop",
          "migrate" ->
          argument(2).equals("0") ? "" : argument(3);
      case "xread", "xreadgroup" -> after("streams");
      case "xgroup", "xinfo", "bitop", "lmpop", "zmpop" -> argument(2);
      default ->
          Redis.isWrite(name) || OTHER_WRITES.contains(name) || KEYED_READ.matcher(name).matches()
              ? argument(1)
              : "";
    };
  }

  private String argument(int index) {
    return index < arguments.size() ? arguments.get(index) : "";
  }

  private String after(String option) {
    return arguments.stream()
        .dropWhile(one -> !one.equalsIgnoreCase(option))
        .skip(1)
        .findFirst()
        .orElse("");
  }

  @Override
  void response(ByteBuffer element) {
    byte type = element.get(0);
    long children =
        switch (type) {
          case '*', '~', '>' -> count(element);
          case '%' -> 2 * count(element);
          case '|' -> 2 * count(element) + 1;
          default -> 0;
        };
    if (undecided != 0) {
      decide(content(element));
    } else if (elementsLeft == 0 && children > 0 && (type == '>' || hasSubscribed)) {
      server.mark();
      undecided = type;
    } else if (elementsLeft == 0) {
      respond();
    }
    elementsLeft = Math.max(0, elementsLeft - 1) + children;
  }

  /** A subscriber receives messages, and one confirmation for each of its channels. */
  private void decide(String kind) {
    boolean isResponse =
        SUBSCRIPTION.matcher(kind).matches()
            ? oldest().filter(call -> call.verb().equalsIgnoreCase(kind)).isPresent()
            : undecided != '>' && !MESSAGE.matcher(kind).matches();
    if (isResponse) {
      respond();
    }
    server.unmark();
    undecided = 0;
  }
}
