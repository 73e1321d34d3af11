package dev.ordeal.checkers.transactions.internal.registers;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.transactions.internal.Crashes;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Txn.Step;
import dev.ordeal.checkers.transactions.internal.Txn.Version;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.registers.RegisterTransactions.Read;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of register transactions whose violation can be proved by just a few
 * transactions. Anomalies are named as in Adya's thesis (1999). Each invariant holds in every
 * strictly serializable history in which no value is written to a key twice. A history that
 * satisfies them all may still have no serial order; a separate search decides that.
 */
public final class RegisterLaws {
  private static final String READ_SKEW = "read-skew";
  private static final String STALE_READ = "stale-read";

  private final History history;
  private final RegisterTransactions registers;
  private final Crashes crashes;
  private final List<Anomaly> found = new ArrayList<>();

  private RegisterLaws(History history, RegisterTransactions registers) {
    this.history = history;
    this.registers = registers;
    crashes = new Crashes(history);
  }

  /** Returns one anomaly for each violated invariant. */
  public static List<Anomaly> broken(History history, RegisterTransactions registers) {
    return new RegisterLaws(history, registers).all();
  }

  private List<Anomaly> all() {
    torn();
    registers.reads().values().forEach(all -> all.forEach(this::one));
    registers.txns().stream().filter(Txn::isOk).forEach(this::internal);
    updates();
    registers.reads().forEach(this::stale);
    return found;
  }

  private boolean isFound(String name) {
    return found.stream().anyMatch(known -> known.name().equals(name));
  }

  private void add(String name, String because, Txn... txns) {
    if (!isFound(name)) {
      found.add(Witness.of(history, name, because, txns));
    }
  }

  /** Reports a transaction of which one write was read while another was missing. */
  private void torn() {
    for (Txn txn : registers.txns()) {
      var left = RegisterTransactions.left(txn);
      if (left.size() > 1 && !txn.isFailed()) {
        left.values().forEach(there -> torn(txn, there, left));
      }
    }
  }

  private void torn(Txn txn, Version there, Map<Object, Version> left) {
    registers
        .firstRead(there)
        .ifPresent(seen ->
            left.values().stream()
                .filter(other -> !other.equals(there))
                .filter(other -> mayBeTorn(txn, seen.txn(), other.key()))
                .forEach(other -> torn(txn, seen, other)));
  }

  private boolean mayBeTorn(Txn txn, Txn seen, Object key) {
    return registers.isStale(seen, key, txn) || registers.mayBeStaleAfter(seen, key, txn);
  }

  private void torn(Txn txn, Read seen, Version other) {
    List<Read> all = registers.reads(other.key());
    Read last = all.get(all.size() - 1);
    for (Read read : isFound(READ_SKEW) ? List.of(last) : all) {
      boolean sees = read.txn() == seen.txn() || seen.txn().precedes(read.txn());
      if (sees
          && read.txn() != txn
          && registers.isOverwritten(read.version(), txn)
          && !mayBeLostWhole(txn, seen, read)) {
        boolean forEver = read == last && !registers.isRead(other);
        torn(forEver ? "fractured-commit" : READ_SKEW, txn, seen, other, read);
      }
    }
  }

  /**
   * Returns whether the observed write may be lost too: it is later missed, or unread after a
   * crash.
   */
  private boolean mayBeLostWhole(Txn txn, Read seen, Read missing) {
    if (seen.txn() == missing.txn()) {
      return false;
    }
    List<Read> reads = registers.reads(seen.version().key());
    int lastSeen = registers.lastRead(seen.version()).txn().operation().invoke().index();
    return registers.isOverwritten(reads.get(reads.size() - 1).version(), txn)
        || crashes.between(lastSeen, missing.txn().operation().invoke().index()).isPresent();
  }

  private void torn(String name, Txn txn, Read seen, Version other, Read read) {
    if (isFound(name)) {
      return;
    }
    add(
        name,
        "%s wrote %s to %s and %s to %s in one transaction; %s saw the first write, %s still read"
                .formatted(
                    txn.who(),
                    seen.version().value(),
                    seen.version().key(),
                    other.value(),
                    other.key(),
                    seen.txn().who(),
                    later(txn, seen, read))
            + " %s from %s, a value that the second write overwrote"
                .formatted(read.version().value(), other.key()),
        txn,
        seen.txn(),
        read.txn());
  }

  /** Returns the phrase that introduces the reader of the overwritten value. */
  private static String later(Txn writer, Read seen, Read read) {
    if (seen.txn() == read.txn()) {
      return "but";
    }
    boolean isItself = read.txn().who().equals(writer.who());
    return "and " + read.txn().who() + (isItself ? " itself, later," : ", which began after that,");
  }

  /** Checks a single read. */
  private void one(Read read) {
    if (read.version().value() == null) {
      return;
    }
    Optional<Txn> writer = registers.writer(read.version());
    if (writer.isEmpty()) {
      add(
          "thin-air-read",
          "%s was read from key %s, but was never written"
              .formatted(read.version().value(), read.version().key()),
          read.txn());
    } else if (writer.get().isFailed()) {
      add(
          "aborted-read",
          "%s read %s from key %s, but the transaction that wrote it failed"
              .formatted(read.txn().who(), read.version().value(), read.version().key()),
          writer.get(),
          read.txn());
    } else if (read.txn().precedes(writer.get())) {
      add(
          "future-read",
          "%s read %s from key %s before the transaction that wrote it began"
              .formatted(read.txn().who(), read.version().value(), read.version().key()),
          read.txn(),
          writer.get());
    } else if (writer.get() != read.txn()
        && !read.version()
            .equals(RegisterTransactions.left(writer.get()).get(read.version().key()))) {
      add(
          "intermediate-read",
          "%s read %s from key %s, but the transaction that wrote it also overwrote it"
              .formatted(read.txn().who(), read.version().value(), read.version().key()),
          writer.get(),
          read.txn());
    }
  }

  /** Checks that a transaction sees its own writes, and that its reads are repeatable. */
  private void internal(Txn txn) {
    var known = new HashMap<Object, Step>();
    for (Step step : txn.steps()) {
      Step before = known.put(step.key(), step);
      if (step.isRead() && before != null && !Objects.equals(before.value(), step.value())) {
        add(
            "internal",
            "%s read %s from key %s after it had read or written %s in the same transaction"
                .formatted(txn.who(), step.value(), step.key(), before.value()),
            txn);
      }
    }
  }

  /** Reports two transactions that read the same value of a register and both overwrote it. */
  private void updates() {
    registers.reads().forEach(this::updates);
  }

  private void updates(Object key, List<Read> reads) {
    var byValue = new HashMap<@Nullable Object, Txn>();
    for (Read read : reads) {
      if (!RegisterTransactions.left(read.txn()).containsKey(key)) {
        continue;
      }
      Txn twin = byValue.put(read.version().value(), read.txn());
      if (twin != null) {
        add(
            "lost-update",
            "%s and %s both read %s from key %s, overwrote it and committed: neither"
                    .formatted(twin.who(), read.txn().who(), read.version().value(), key)
                + " saw the other's write",
            twin,
            read.txn());
      }
    }
  }

  /** Reports a read of an old value that began after a newer value was acknowledged or read. */
  private void stale(Object key, List<Read> reads) {
    registers
        .firstSigns(key)
        .forEach((newer, sign) -> {
          Txn writer = registers.writer(newer).orElse(null);
          if (writer != null
              && !writer.isFailed()
              && !isFound(STALE_READ)
              && registers.mayBeStaleAfter(sign, key, writer)) {
            reads.stream()
                .filter(read -> sign.precedes(read.txn()))
                .filter(read -> registers.isOverwritten(read.version(), writer))
                .findFirst()
                .ifPresent(read -> stale(read, newer, writer, sign));
          }
        });
  }

  private void stale(Read read, Version newer, Txn writer, Txn sign) {
    add(
        STALE_READ,
        "%s read %s from key %s, which %s had overwritten with %s%s"
            .formatted(
                read.txn().who(),
                read.version().value(),
                newer.key(),
                writer.who(),
                newer.value(),
                sign == writer
                    ? " before the read began"
                    : ": " + sign.who() + " had already read the newer value"),
        Stream.concat(
                registers.writer(read.version()).stream(), Stream.of(writer, sign, read.txn()))
            .distinct()
            .toArray(Txn[]::new));
  }
}
