package dev.ordeal.harness.internal.containers.nodes;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Selects the recent output of a container from a log stream with timestamps. The client library
 * splits a long line into frames, of which only the first has a timestamp. The stream of a terminal
 * is raw: it has no frames, and arrives in arbitrary parts.
 */
final class StampedFrames {
  private static final Pattern STAMP =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{9}Z) ");
  private static final int LONGEST_STAMP = 31;

  private final Instant after;
  private volatile Instant last;
  private boolean isRecent;
  private final StringBuilder unfinished = new StringBuilder();

  /** The unfinished last line of the previous raw stream, which the next start continues. */
  private String earlierRest = "";

  /** Selects the output after the given time. */
  StampedFrames(Instant after) {
    this.after = after;
    this.last = after;
  }

  /** Returns the output in the next frame, or no bytes if it is not recent. */
  synchronized byte[] take(byte[] frame) {
    int length = Math.min(frame.length, LONGEST_STAMP);
    var stamp = STAMP.matcher(new String(frame, 0, length, StandardCharsets.ISO_8859_1));
    int start = 0;
    if (stamp.lookingAt()) {
      var time = Instant.parse(stamp.group(1));
      isRecent = time.isAfter(after);
      last = isRecent ? time : last;
      start = stamp.end();
    }
    return isRecent ? Arrays.copyOfRange(frame, start, frame.length) : new byte[0];
  }

  /** Returns the recent lines that the next part of a raw stream completes. */
  synchronized byte[] takeRaw(byte[] part) {
    var lines = new StringBuilder();
    for (byte next : part) {
      unfinished.append((char) (next & 0xff));
      if (next == '\n') {
        lines.append(takeLine());
      }
    }
    return lines.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Returns the recent output after the last line break of a raw stream that has ended. */
  synchronized byte[] rest() {
    String raw = unfinished.toString();
    String line = takeLine();
    earlierRest = raw;
    return (line.isEmpty() ? "" : line + "\n").getBytes(StandardCharsets.ISO_8859_1);
  }

  /** The engine repeats the timestamp within a long line. */
  private String takeLine() {
    String line =
        unfinished.substring(unfinished.indexOf(earlierRest) == 0 ? earlierRest.length() : 0);
    unfinished.setLength(0);
    byte[] bytes = take(line.getBytes(StandardCharsets.ISO_8859_1));
    String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    var stamp = STAMP.matcher(line);
    return stamp.lookingAt() ? text.replace(stamp.group(), "") : text;
  }

  /** Returns a selector of the later output, for a stream that replays all from the beginning. */
  synchronized StampedFrames next() {
    var next = new StampedFrames(last);
    next.earlierRest = earlierRest;
    return next;
  }

  /** Returns the time of the last recent output. */
  Instant last() {
    return last;
  }
}
