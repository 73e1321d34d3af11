package dev.ordeal.checkers.sessions;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A test oracle for session guarantees as defined by Terry et al. It tries every subset of the
 * indeterminate writes, every arbitration order, and every set of writes visible to each read. It
 * is slow but simple enough to trust.
 */
final class TextbookSessions {

  private TextbookSessions() {}

  static boolean holds(History history, Set<Guarantee> guarantees) {
    List<Operation> all =
        history
            .operations()
            .filter(op -> op.outcome() != Type.FAIL)
            .filter(op -> isWrite(op) || op.outcome() == Type.OK)
            .toList();
    var open = all.stream().filter(op -> op.outcome() != Type.OK).toList();
    return IntStream.range(0, 1 << open.size())
        .anyMatch(lost -> {
          var happened = new ArrayList<>(all);
          IntStream.range(0, open.size())
              .filter(i -> (lost >> i & 1) != 0)
              .forEach(i -> happened.remove(open.get(i)));
          var writes = happened.stream().filter(TextbookSessions::isWrite).toList();
          return arbitrations(new ArrayList<>(), writes, happened, guarantees);
        });
  }

  private static boolean arbitrations(
      List<Operation> order,
      List<Operation> writes,
      List<Operation> happened,
      Set<Guarantee> guarantees) {
    if (order.size() == writes.size()) {
      int[] dependencies = dependencies(order, happened, guarantees);
      return IntStream.range(0, order.size()).allMatch(at -> dependencies[at] >> at == 0)
          && happened.stream()
              .map(Operation::process)
              .distinct()
              .allMatch(process -> {
                var session = happened.stream().filter(op -> op.process() == process).toList();
                return sessionHolds(order, dependencies, session, 0, 0, guarantees);
              });
    }
    for (Operation write : writes) {
      if (!order.contains(write)) {
        order.add(write);
        if (arbitrations(order, writes, happened, guarantees)) {
          return true;
        }
        order.remove(order.size() - 1);
      }
    }
    return false;
  }

  /**
   * Returns, for each write, those that must precede it and be visible with it. Sets of writes are
   * bit sets indexed by position in the arbitration order.
   */
  private static int[] dependencies(
      List<Operation> order, List<Operation> happened, Set<Guarantee> guarantees) {
    int[] dependencies = new int[order.size()];
    for (int at = 0; at < order.size(); at++) {
      Operation write = order.get(at);
      for (Operation earlier : happened.subList(0, happened.indexOf(write))) {
        var guarantee =
            isWrite(earlier) ? Guarantee.MONOTONIC_WRITES : Guarantee.WRITES_FOLLOW_READS;
        if (earlier.process() == write.process() && guarantees.contains(guarantee)) {
          dependencies[at] |= writesOf(pair(earlier), order);
        }
      }
    }
    return dependencies;
  }

  private static int writesOf(List<?> pair, List<Operation> order) {
    return IntStream.range(0, order.size())
        .filter(at -> pair(order.get(at)).equals(pair))
        .map(at -> 1 << at)
        .sum();
  }

  /**
   * Returns whether the rest of a session can satisfy the guarantees.
   *
   * @param own the session's writes so far
   * @param seen the writes that its reads have returned so far
   */
  private static boolean sessionHolds(
      List<Operation> order,
      int[] dependencies,
      List<Operation> session,
      int own,
      int seen,
      Set<Guarantee> guarantees) {
    if (session.isEmpty()) {
      return true;
    }
    var now = session.getFirst();
    var rest = session.subList(1, session.size());
    int version = writesOf(pair(now), order);
    if (isWrite(now)) {
      return sessionHolds(order, dependencies, rest, own | version, seen, guarantees);
    }
    for (int visible = 0; visible < 1 << order.size(); visible++) {
      Object value = null;
      int needed =
          (guarantees.contains(Guarantee.MONOTONIC_READS) ? seen : 0)
              | (guarantees.contains(Guarantee.READ_YOUR_WRITES) ? own : 0);
      for (int at = 0; at < order.size(); at++) {
        if ((visible >> at & 1) != 0) {
          needed |= dependencies[at];
          var written = pair(order.get(at));
          value = Objects.equals(written.get(0), pair(now).get(0)) ? written.get(1) : value;
        }
      }
      if (Objects.equals(value, pair(now).get(1)) && (needed & ~visible) == 0) {
        return sessionHolds(order, dependencies, rest, own, seen | version, guarantees);
      }
    }
    return false;
  }

  private static boolean isWrite(Operation operation) {
    return operation.f().equals("write");
  }

  private static List<? extends @Nullable Object> pair(Operation op) {
    Object value = isWrite(op) ? op.invoke().value() : op.completion().orElseThrow().value();
    return (List<?>) Objects.requireNonNull(value);
  }
}
