package dev.ordeal.systems.cut;

import dev.ordeal.systems.port.Bodies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reliable FIFO channels to and from other nodes. Each message ("letter") is delivered exactly once
 * and in order, despite message loss, duplication and restarts. The sender keeps a letter until the
 * receiver has acknowledged that it is durable.
 */
final class Mail {
  private static final int AT_ONCE = 50;

  private final Map<String, Box> boxes = new TreeMap<>();
  private final Map<String, Long> received = new TreeMap<>();
  private long posted;
  private long durable;

  /** The unacknowledged letters to one node. */
  private static final class Box {
    private final Deque<Letter> letters = new ArrayDeque<>();
    private long first = 1;
    private long sent;
  }

  private record Letter(long stamp, Map<String, @Nullable Object> text) {}

  /** Queues a letter, which is sent once it is {@linkplain #durable durable}. */
  void post(String dest, Map<String, @Nullable Object> text) {
    box(dest).letters.add(new Letter(++posted, text));
  }

  /** Returns the number of letters queued so far. */
  long posted() {
    return posted;
  }

  /** Records that the given number of letters is durable. */
  void durable(long letters) {
    durable = Math.max(durable, letters);
  }

  /** Returns the nodes that have unacknowledged letters. */
  List<String> waiting() {
    return boxes.entrySet().stream()
        .filter(box -> !box.getValue().letters.isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the nodes that have durable letters not yet sent. A node with a long backlog waits for
   * the next retry instead.
   */
  List<String> unsent() {
    return waiting().stream()
        .filter(dest -> box(dest).letters.size() <= AT_ONCE)
        .filter(dest -> sendable(dest).anyMatch(letter -> letter.stamp > box(dest).sent))
        .toList();
  }

  private Stream<Letter> sendable(String dest) {
    return box(dest).letters.stream().takeWhile(letter -> letter.stamp <= durable).limit(AT_ONCE);
  }

  /**
   * Returns one message with a node's unacknowledged letters, because any of them may have been
   * lost.
   */
  Map<String, @Nullable Object> send(String dest) {
    Box box = box(dest);
    List<Letter> letters = sendable(dest).toList();
    letters.forEach(letter -> box.sent = letter.stamp);
    List<?> texts = letters.stream().map(Letter::text).toList();
    return Bodies.of("type", "letters", "first", box.first, "letters", texts);
  }

  private Box box(String dest) {
    return boxes.computeIfAbsent(dest, any -> new Box());
  }

  /** Returns the letters in a message that have not been received before. */
  List<Map<String, @Nullable Object>> unread(String src, Map<String, @Nullable Object> letters) {
    long next = received(src) + 1;
    long first = Bodies.number(letters, "first");
    var texts = Bodies.records(letters, "letters");
    boolean joins = first <= next && next < first + texts.size();
    return joins ? texts.subList(Math.toIntExact(next - first), texts.size()) : List.of();
  }

  /** Records that the next letter from a node has been processed. */
  void read(String src) {
    received.merge(src, 1L, Long::sum);
  }

  /** Returns the number of letters from a node that have been processed. */
  long received(String src) {
    return received.getOrDefault(src, 0L);
  }

  /**
   * Handles an acknowledgement: the given letter and all earlier ones are durable at the receiver.
   */
  void arrived(String dest, long number) {
    Box box = box(dest);
    while (box.first <= number && !box.letters.isEmpty()) {
      box.letters.remove();
      box.first++;
    }
  }

  Map<String, @Nullable Object> record() {
    var sent = new ArrayList<Map<String, @Nullable Object>>();
    boxes.forEach((dest, box) ->
        sent.add(
            Bodies.of(
                "dest",
                dest,
                "first",
                box.first,
                "letters",
                box.letters.stream().map(Letter::text).toList())));
    return Bodies.of("sent", sent, "received", Map.copyOf(received));
  }

  void load(Map<String, @Nullable Object> record) {
    for (var sent : Bodies.records(record, "sent")) {
      String dest = Bodies.text(sent, "dest");
      Bodies.records(sent, "letters").forEach(text -> post(dest, text));
      box(dest).first = Bodies.number(sent, "first");
    }
    var counts = Bodies.fields(record, "received");
    counts.keySet().forEach(src -> received.put(src, Bodies.number(counts, src)));
  }
}
