package dev.ordeal.toxiproxy.proxy.internal.sessions;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;
import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Edit;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Message;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Redis session. On a demoted one, the proxy gives each write a name that the server does not
 * know, and turns the resulting error into {@code READONLY}. The server thus keeps the order of
 * pipelined responses, and aborts a transaction as a replica does. A script runs as its read-only
 * variant, so that the server decides whether it writes.
 *
 * <p>A message is one element of RESP, except that a command's name belongs to its array header.
 */
public final class Redis implements Protocol {
  private static final String UNKNOWN = "ORDEAL-READONLY";
  private static final String READ_ONLY =
      "-READONLY You can't write against a read only replica.\r\n";
  private static final String ROLE = "return {'slave', '127.0.0.1', 6379, 'connected', 0}";
  private static final String INFO =
      "return (string.gsub(redis.call('INFO', unpack(ARGV)), 'role:master', 'role:slave'))";
  private static final int MOST_DIGITS = 10;

  private static final Set<String> SCRIPTS = Set.of("eval", "evalsha", "fcall");

  /** The errors of an edited write. Before Redis 7, the read-only scripts are unknown commands. */
  private static final Pattern REJECTION =
      Pattern.compile(
          UNKNOWN
              + "|not allowed from read-only scripts|with write flag using \\*_ro"
              + "|unknown command .(?:eval|evalsha|fcall)_ro");

  /** The commands with the flag {@code write}. */
  private static final Set<String> WRITES =
      Set.of(
          """
          append bitfield bitop blmove blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin copy
          decr decrby del expire expireat flushall flushdb geoadd georadius
          georadiusbymember geosearchstore getdel getex getset hdel hexpire hexpireat hgetdel hgetex
          hincrby hincrbyfloat hmset hpersist hpexpire hpexpireat hset hsetex hsetnx incr incrby
          incrbyfloat linsert lmove lmpop lpop lpush lpushx lrem lset ltrim migrate move mset msetnx
          persist pexpire pexpireat pfadd pfmerge psetex rename renamenx restore rpop rpoplpush
          rpush rpushx sadd sdiffstore set setbit setex setnx setrange sinterstore smove sort spop
          srem sunionstore swapdb unlink xack xadd xautoclaim xclaim xdel xgroup xreadgroup xsetid
          xtrim zadd zdiffstore zincrby zinterstore zmpop zpopmax zpopmin zrangestore zrem
          zremrangebylex zremrangebyrank zremrangebyscore zunionstore pfdebug restore-asking
          """
              .strip()
              .split("\\s+"));

  private boolean checksRole;

  /** Returns whether a command, in lower case, has the flag {@code write}. */
  public static boolean isWrite(String command) {
    return WRITES.contains(command);
  }

  @Override
  public long requestLength(ByteBuffer buffer) {
    if (buffer.get(0) != '*') {
      return buffer.get(0) == '$' ? element(buffer) : FOREIGN;
    }
    int header = (int) element(buffer);
    if (header <= 0 || header == buffer.remaining()) {
      return Math.min(header, INCOMPLETE);
    }
    ByteBuffer rest = buffer.slice(header, buffer.remaining() - header);
    long name = rest.get(0) == '$' ? element(rest) : FOREIGN;
    return name <= 0 ? name : header + name;
  }

  @Override
  public long responseLength(ByteBuffer buffer) {
    return element(buffer);
  }

  /** Returns the length of a line, together with the string whose length the line announces. */
  public static long element(ByteBuffer buffer) {
    int end = 0;
    while (end < buffer.remaining() && buffer.get(end) != '\n') {
      end++;
    }
    if (end == buffer.remaining()) {
      return INCOMPLETE;
    } else if ("$=!".indexOf(buffer.get(0)) < 0 || buffer.get(1) == '-') {
      return end + 1L;
    }
    long count = number(buffer, end - 1);
    return count < 0 ? FOREIGN : end + 1 + count + 2;
  }

  /** Returns the number between the first byte and the given index, or -1 if there is none. */
  private static long number(ByteBuffer buffer, int end) {
    long number = 0;
    for (int at = 1; at < end; at++) {
      int digit = buffer.get(at) - '0';
      if (digit < 0 || digit > 9 || at > MOST_DIGITS) {
        return -1;
      }
      number = 10 * number + digit;
    }
    return end > 1 ? number : -1;
  }

  @Override
  public @Nullable Edit request(Message message, @Nullable Effects demotion) {
    if (demotion == null || message.start().get(0) != '*') {
      return null;
    }
    String[] lines = message.text().split("\r\n", -1);
    long count = number(message.start(), lines[0].length());
    if (lines.length != 4 || count < 0) {
      return null;
    }
    String name = lines[2].toLowerCase(Locale.ROOT);
    if (!name.equals("ping")) {
      // Only the server knows whether the command of a module, such as JSON.SET, writes.
      demotion.passed(name.contains(".") ? Passed.WRITES : Passed.READS);
    }
    if (SCRIPTS.contains(name)) {
      return Edit.replacement(lines[0] + "\r\n" + bulk(name + "_ro"));
    } else if (name.equals("role") || name.equals("info")) {
      checksRole = true;
      String script = bulk("EVAL") + bulk(name.equals("role") ? ROLE : INFO) + bulk("0");
      return Edit.replacement("*" + (count + 2) + "\r\n" + script);
    }
    return WRITES.contains(name) ? Edit.replacement(lines[0] + "\r\n" + bulk(UNKNOWN)) : null;
  }

  private static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  @Override
  public @Nullable Edit response(Message message, @Nullable Effects demotion) {
    if (demotion == null) {
      return null;
    } else if (message.start().get(0) == '-' && REJECTION.matcher(message.text()).find()) {
      demotion.count();
      return Edit.replacement(READ_ONLY);
    } else if (checksRole
        && (message.text().equals(bulk("slave")) || message.text().contains("\nrole:slave"))) {
      checksRole = false;
      demotion.count();
    }
    return null;
  }

  @Override
  public @Nullable Passed opacity() {
    return null;
  }
}
