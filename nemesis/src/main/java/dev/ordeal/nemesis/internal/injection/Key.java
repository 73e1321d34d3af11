package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.Optional;

/**
 * One parameter of a fault kind.
 *
 * @param name its name in plans and in nemesis ops
 * @param isRequired whether a fault must give a value
 * @param defaultValue the value that is filled in if a fault gives none
 */
public record Key(String name, ValueType type, boolean isRequired, Optional<String> defaultValue) {
  /** The default grace period of a deployment, as in Kubernetes. */
  public static final Duration GRACE = Duration.ofSeconds(30);

  /** Returns the key that a word in a kind's form stands for. */
  static Key of(String word) {
    return switch (word) {
      case Parameters.TARGETS -> required(word, ValueType.TARGETS);
      case Parameters.SHAPE -> required(word, ValueType.SHAPE);
      case "cut" -> new Key(word, ValueType.CUT, false, Optional.of("blackhole"));
      case "latency" -> required(word, ValueType.DELAY);
      case "jitter" -> new Key(word, ValueType.DELAY, false, Optional.empty());
      case "probability" -> new Key(word, ValueType.PROBABILITY, false, Optional.of("0.1"));
      case "type" -> required(word, ValueType.MESSAGE_TYPE);
      case "mean" -> required(word, ValueType.MEAN_DELAY);
      case "files" -> required(word, ValueType.GLOB);
      case "bytes" -> required(word, ValueType.POSITIVE_COUNT);
      case "count" -> new Key(word, ValueType.POSITIVE_COUNT, false, Optional.empty());
      case "request" -> new Key(word, ValueType.REQUEST, false, Optional.empty());
      case "held" -> new Key(word, ValueType.HELD, false, Optional.of("requests"));
      case "then" -> new Key(word, ValueType.AFTER_LOSS, false, Optional.of("reset"));
      case "scope" -> new Key(word, ValueType.SILENCED, false, Optional.empty());
      case "status" -> required(word, ValueType.HTTP_STATUS);
      case "processing" -> new Key(word, ValueType.PROCESSING, false, Optional.of("before"));
      case "grace" -> new Key(word, ValueType.GRACE, false, Optional.of(TimeText.of(GRACE)));
      case "version" -> new Key(word, ValueType.VERSION, false, Optional.empty());
      case "old" -> new Key(word, ValueType.OLD_PRIMARY, false, Optional.of("read-only"));
      case "offset" -> required(word, ValueType.OFFSET);
      case "interval" -> required(word, ValueType.INTERVAL);
      case "rate" -> required(word, ValueType.RATE);
      default ->
          throw new IllegalArgumentException(
              "the key " + word + " has no type: add it with FaultKind.with");
    };
  }

  static Key required(String name, ValueType type) {
    return new Key(name, type, true, Optional.empty());
  }

  /**
   * Returns the value as the fault's mechanism reads it.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public String normalize(String text) {
    return type.normalize(name, text);
  }
}
