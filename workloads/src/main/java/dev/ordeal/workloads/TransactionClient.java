package dev.ordeal.workloads;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.client.Wording;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client for any transactional store that uses newline-delimited JSON messages. It sends each
 * operation of {@link Bank}, {@link Registers} and {@link Appends} as one request.
 *
 * <p>The request is {@code txn {ops: [[f, key, value], ...]}}, where f is {@code r}, {@code w},
 * {@code append} or {@code add}. The store must abort an {@code add} whose result would be
 * negative. The response contains the same {@code ops}, with the values that were read filled in.
 * The response to a {@code doubts} request is {@code {txns: [id, ...]}}.
 *
 * <p>For example, <code>{"type":"txn","ops":[["r","x",null],["w","y",7]]}</code> reads x and writes
 * 7 to y. {@code Bank} opens its accounts with {@code w} steps, and sends a transfer of 5 from a to
 * b as {@code [["add","a",-5],["add","b",5]]}. To abort, the store applies no step, and responds
 * with a definite error code such as 22.
 */
public final class TransactionClient implements Wording {
  private TransactionClient() {}

  /** Returns a connector whose clients wait at most {@code timeout} for each response. */
  public static Client.Connector connector(Duration timeout) {
    return RpcClient.connector(timeout, new TransactionClient());
  }

  /**
   * Returns the translation from transactional operations to request messages, and from responses
   * to results. Use it to send the same messages over another transport.
   */
  public static Wording wording() {
    return new TransactionClient();
  }

  @Override
  public Map<String, @Nullable Object> request(Op op) {
    var body = new LinkedHashMap<String, @Nullable Object>();
    if (op.f().equals("doubts")) {
      body.put("type", "doubts");
    } else {
      body.put("type", "txn");
      body.put("ops", steps(op));
    }
    return body;
  }

  private static List<?> steps(Op op) {
    Object input = op.value();
    if (input instanceof Map<?, ?> map) {
      return op.f().equals("transfer")
          ? List.of(add(map, "from", -1), add(map, "to", 1))
          : map.entrySet().stream().map(e -> step("w", e.getKey(), e.getValue())).toList();
    }
    if (!(input instanceof List<?> list)) {
      throw new IllegalArgumentException("cannot convert the operation to a transaction: " + op);
    }
    return switch (op.f()) {
      case "txn" -> list;
      case "write" -> List.of(step("w", list.get(0), list.get(1)));
      default -> keys(list).stream().map(key -> step("r", key, null)).toList();
    };
  }

  /** Returns the key of {@code [key, null]}, or else the whole input as a list of keys. */
  private static List<?> keys(List<?> input) {
    return isPair(input) ? input.subList(0, 1) : input;
  }

  private static boolean isPair(List<?> input) {
    return input.size() == 2 && input.get(1) == null;
  }

  private static List<@Nullable Object> add(Map<?, ?> transfer, String end, long sign) {
    return step("add", transfer.get(end), sign * amount(transfer));
  }

  private static long amount(Map<?, ?> transfer) {
    if (transfer.get("amount") instanceof Long amount) {
      return amount;
    }
    throw new IllegalArgumentException(
        "a transfer must have an integer amount, but was " + transfer);
  }

  private static List<@Nullable Object> step(
      String f, @Nullable Object key, @Nullable Object value) {
    return Arrays.asList(f, key, value);
  }

  /**
   * Converts a response to the result format of the workload. A response that does not have the
   * expected shape is returned unchanged.
   */
  @Override
  public @Nullable Object output(Op op, Map<String, @Nullable Object> response) {
    if (op.f().equals("doubts")) {
      return Map.of(
          "txns", response.get("txns") instanceof List<?> txns ? txns : List.of(response));
    }
    if (!(response.get("ops") instanceof List<?> steps)) {
      return response;
    }
    return switch (op.f()) {
      case "txn" -> steps;
      case "read" -> op.value() instanceof List<?> list && isPair(list) ? pair(steps) : map(steps);
      default -> op.value();
    };
  }

  private static Object pair(List<?> steps) {
    return steps.size() == 1 && steps.get(0) instanceof List<?> step && step.size() == 3
        ? step.subList(1, 3)
        : steps;
  }

  private static Object map(List<?> steps) {
    var values = new LinkedHashMap<String, @Nullable Object>();
    for (Object one : steps) {
      if (one instanceof List<?> step && step.size() == 3) {
        values.put(String.valueOf(step.get(1)), step.get(2));
      }
    }
    return values;
  }
}
