package dev.ordeal.systems.ring;

import dev.ordeal.systems.port.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds error responses for the clients of the hash-ring stores. */
final class Errors {

  private Errors() {}

  /** Returns a definite error: the request had no effect and will have none. */
  static Map<String, @Nullable Object> unavailable(String why) {
    return ErrorCode.TEMPORARILY_UNAVAILABLE.body(why);
  }

  /** Returns an indeterminate error: the request may still take effect. */
  static Map<String, @Nullable Object> timeout(String why) {
    return ErrorCode.TIMEOUT.body(why);
  }

  static Map<String, @Nullable Object> impossible(String why) {
    return ErrorCode.PRECONDITION_FAILED.body(why);
  }
}
