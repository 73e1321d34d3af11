package dev.ordeal.checkers.vocabulary.internal;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the result of an operation looks like, if it is taken for a status. */
enum Status {
  /** 1, true, "OK", or a successful HTTP status. */
  SUCCESS,
  /** 0, which is failure beside 1 and success beside -1. */
  ZERO,
  MINUS_ONE,
  /** Nil, false or "no". */
  NEGATIVE,
  /** A number from 400 to 599. */
  HTTP_ERROR,
  /** A text or a field that names a failure, such as "busy" or {@code {error "full"}}. */
  ERROR,
  /** Anything else, such as an offset or a token. */
  DATA;

  private static final Set<Long> SUCCESS_NUMBERS = Set.of(1L, 200L, 201L, 202L, 204L);
  private static final Set<String> SUCCESS_WORDS =
      Set.of(
          "true", "t", "ok", "yes", "done", "success", "stored", "accepted", "allowed", "granted");
  private static final Set<String> NEGATIVE_WORDS =
      Set.of("false", "f", "no", "nil", "null", "locked", "exists");
  private static final Pattern ERROR_WORDS =
      Pattern.compile(
          "\\W?(err|error|fail|failed|failure|busy|denied|rejected|refused|full|timeout|conflict"
              + "|aborted|nack|limited|throttled|not[ _-]\\w+)(\\W|$)");
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,3}");
  private static final List<String> FIELDS = List.of("status", "result", "code", "token");

  static Status of(@Nullable Object result) {
    if (result == null) {
      return NEGATIVE;
    }
    if (result instanceof Boolean yes) {
      return yes ? SUCCESS : NEGATIVE;
    }
    if (result instanceof Number number && number.longValue() == number.doubleValue()) {
      return ofNumber(number.longValue());
    }
    if (result instanceof String text) {
      return ofText(text.strip().toLowerCase(Locale.ROOT));
    }
    return result instanceof Map<?, ?> map ? ofFields(map) : DATA;
  }

  private static Status ofNumber(long number) {
    if (number == 0 || number == -1) {
      return number == 0 ? ZERO : MINUS_ONE;
    }
    if (number >= 400 && number < 600) {
      return HTTP_ERROR;
    }
    return SUCCESS_NUMBERS.contains(number) ? SUCCESS : DATA;
  }

  private static Status ofText(String text) {
    if (SUCCESS_WORDS.contains(text)) {
      return SUCCESS;
    }
    if (NEGATIVE_WORDS.contains(text)) {
      return NEGATIVE;
    }
    if (NUMBER.matcher(text).matches()) {
      return ofNumber(Long.parseLong(text));
    }
    return ERROR_WORDS.matcher(text).lookingAt() ? ERROR : DATA;
  }

  private static Status ofFields(Map<?, ?> map) {
    if (map.containsKey("error")) {
      Status error = of(map.get("error"));
      if (error != NEGATIVE && error != ZERO && !"".equals(map.get("error"))) {
        return ERROR;
      }
      if (map.size() == 1) {
        return SUCCESS;
      }
    }
    if (map.size() == 1) {
      return of(map.values().iterator().next());
    }
    return FIELDS.stream()
        .filter(map::containsKey)
        .findFirst()
        .map(f -> of(map.get(f)))
        .orElse(DATA);
  }
}
