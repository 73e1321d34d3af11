package dev.ordeal.checkers.lock;

import static dev.ordeal.checkers.lock.NonHolderReleases.token;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks two invariants of a lock with fencing tokens, whose violation can be proved by just two or
 * three operations. First, tokens must increase from grant to grant. Second, after a write with one
 * token, no write with an older token may be accepted or read.
 *
 * <p>Every such violation also violates {@link dev.ordeal.checkers.models.FencedLock}, but the
 * converse does not hold. This class does not decide the verdict; it only gives a violation a
 * minimal explanation.
 */
final class TokenLaws {

  /** The grant and the write with the greatest tokens at the time when an operation began. */
  private record Before(@Nullable Op grant, @Nullable Op write) {}

  private final History history;
  private final Map<Integer, Before> open = new HashMap<>();
  private final Map<Long, Op> grants = new HashMap<>();
  private @Nullable Op newestGrant;
  private @Nullable Op newestWrite;

  private TokenLaws(History history) {
    this.history = history;
  }

  /** Returns an anomaly for the first operation that violates the token order. */
  static Optional<Anomaly> broken(History history) {
    var order = new TokenLaws(history);
    for (Op op : history) {
      Budget.spend(1);
      if (op.isNemesis()) {
        continue;
      }
      if (op.type() == Type.INVOKE) {
        order.open.put(op.process(), new Before(order.newestGrant, order.newestWrite));
      } else if (op.type() == Type.OK && token(op) != null) {
        Optional<Anomaly> anomaly = order.completed(op);
        if (anomaly.isPresent()) {
          return anomaly;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Anomaly> completed(Op op) {
    Before before = open.getOrDefault(op.process(), new Before(null, null));
    return switch (op.f()) {
      case "acquire" -> granted(op, before.grant());
      case "write" -> written(op, before.write());
      case "read" -> read(op, before.write());
      default -> Optional.empty();
    };
  }

  private Optional<Anomaly> granted(Op op, @Nullable Op earlier) {
    Op twin = grants.put(number(op), op);
    if (twin != null) {
      var because = "token %d was granted twice, to p%d and to p%d";
      return anomaly(
          "token-not-growing",
          because.formatted(number(op), twin.process(), op.process()),
          twin,
          op);
    }
    if (earlier != null && follows(op, earlier) && number(op) < number(earlier)) {
      var because = "token %d was granted after token %d, but fencing tokens must increase";
      return anomaly(
          "token-not-growing", because.formatted(number(op), number(earlier)), earlier, op);
    }
    newestGrant = newest(newestGrant, op);
    return Optional.empty();
  }

  private Optional<Anomaly> written(Op op, @Nullable Op newer) {
    if (newer != null && follows(op, newer) && number(op) < number(newer)) {
      return anomaly("stale-token-write", stale(op, op, newer), newer, op);
    }
    newestWrite = newest(newestWrite, op);
    return Optional.empty();
  }

  private Optional<Anomaly> read(Op op, @Nullable Op newer) {
    if (newer == null || !follows(op, newer) || number(op) >= number(newer)) {
      return Optional.empty();
    }
    Op late = lateWrite(op, newer);
    if (late == null) {
      var because = "a value written with token %d was read after a write with token %d";
      return anomaly("stale-read", because.formatted(number(op), number(newer)), newer, op);
    }
    String because = stale(late, op, newer) + ", as a read shows";
    return anomaly("stale-token-write", because, newer, late, op);
  }

  /** Describes a stale write, whose token is taken from {@code decisive}. */
  private static String stale(Op write, Op decisive, Op newer) {
    return ("the resource accepted p%d's write with token %d after p%d's write with the newer token"
            + " %d")
        .formatted(write.process(), number(decisive), newer.process(), number(newer));
  }

  /**
   * Returns the invocation of the write that was read, or null if it ended before the newer began.
   */
  private @Nullable Op lateWrite(Op read, Op newer) {
    int began = history.invocation(newer).index();
    return history.stream()
        .filter(op -> op.type() == Type.INVOKE && op.f().equals("write") && !op.isNemesis())
        .filter(op -> Objects.equals(op.value(), read.value()))
        .filter(op -> history.completion(op).map(end -> end.index() > began).orElse(true))
        .findFirst()
        .orElse(null);
  }

  /** Operations whose endpoints have equal times are concurrent. */
  private boolean follows(Op completion, Op earlier) {
    return history.invocation(completion).time() > earlier.time();
  }

  private static @Nullable Op newest(@Nullable Op newest, Op op) {
    return newest == null || number(op) > number(newest) ? op : newest;
  }

  /** Returns an anomaly whose witness has these operations and the known grants of their tokens. */
  private Optional<Anomaly> anomaly(String name, String because, Op... shown) {
    var witness =
        Stream.of(shown)
            .flatMap(op -> Stream.of(Optional.of(op), Optional.ofNullable(grants.get(number(op)))))
            .flatMap(Optional::stream)
            .flatMap(op -> both(op).stream())
            .distinct()
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return Optional.of(new Anomaly(name, because, witness));
  }

  private List<Op> both(Op op) {
    if (op.type() != Type.INVOKE) {
      return List.of(history.invocation(op), op);
    }
    return history.completion(op).map(end -> List.of(op, end)).orElse(List.of(op));
  }

  private static long number(Op op) {
    Long token = token(op);
    if (token == null) {
      throw new IllegalStateException("the operation must have a token, but was " + op);
    }
    return token;
  }
}
