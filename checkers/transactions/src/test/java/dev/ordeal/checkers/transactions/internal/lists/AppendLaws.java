package dev.ordeal.checkers.transactions.internal.lists;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Txn.Step;
import dev.ordeal.checkers.transactions.internal.Txn.Version;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.lists.ListTransactions.Read;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of list-append transactions whose violation can be proved by just a few
 * transactions, following Kingsbury and Alvaro, <i>Elle</i> (2020). A read of a list reveals the
 * order of all earlier appends, so comparing reads shows which appends were lost, partially applied
 * or undone.
 *
 * <p>Each invariant holds in every strictly serializable history, whatever the outcomes of
 * indeterminate transactions. A list never loses an element, so an element that was read must
 * appear in all later reads. A transaction that sees one append of another transaction must see all
 * of them. A history that satisfies these invariants may still have no serial order; a separate
 * search decides that.
 */
public final class AppendLaws {

  private final History history;
  private final ListTransactions lists;
  private final List<Anomaly> found = new ArrayList<>();
  private final Set<Txn> tornApart = Collections.newSetFromMap(new IdentityHashMap<>());

  private AppendLaws(History history, ListTransactions lists) {
    this.history = history;
    this.lists = lists;
  }

  /** Returns one anomaly for each violated invariant. */
  public static List<Anomaly> broken(History history, ListTransactions lists) {
    return new AppendLaws(history, lists).all();
  }

  private List<Anomaly> all() {
    torn();
    reads().forEach(this::one);
    orders();
    lost();
    updates();
    lists.reads().values().forEach(this::stale);
    return found;
  }

  private List<Read> reads() {
    return lists.reads().values().stream().flatMap(List::stream).toList();
  }

  private void add(String name, String because, @Nullable Txn... txns) {
    if (found.stream().noneMatch(known -> known.name().equals(name))) {
      var shown = Stream.of(txns).filter(Objects::nonNull).distinct();
      found.add(Witness.of(history, name, because, shown.toArray(Txn[]::new)));
    }
  }

  /** Reports a transaction of which only some appends are visible. */
  private void torn() {
    for (Txn txn : lists.txns()) {
      List<Version> appended = ListTransactions.appends(txn);
      if (appended.size() > 1 && !txn.isFailed()) {
        torn(txn, appended);
      }
    }
  }

  private void torn(Txn txn, List<Version> appended) {
    for (Version there : appended) {
      for (Read seen : lists.reads(there.key())) {
        if (seen.txn() != txn && lists.shows(seen, there)) {
          appended.stream()
              .filter(other -> !other.equals(there))
              .forEach(other -> torn(txn, there, seen, other));
          break;
        }
      }
    }
  }

  private void torn(Txn txn, Version there, Read seen, Version other) {
    for (Read read : lists.reads(other.key())) {
      boolean sees = read.txn() == seen.txn() || seen.txn().precedes(read.txn());
      // If the first append is gone as well, the whole transaction was lost after it was read.
      boolean isTorn = read.txn() == seen.txn() || lists.place(there) >= 0;
      if (sees && isTorn && read.txn() != txn && !lists.shows(read, other)) {
        tornApart.add(txn);
        boolean forEver =
            lists.place(there) >= 0
                && lists.reads(other.key()).stream().noneMatch(late -> lists.shows(late, other));
        boolean isOneKey = there.key().equals(other.key());
        add(
            isOneKey ? "intermediate-read" : forEver ? "fractured-commit" : "read-skew",
            "%s appended %s to %s and %s to %s in one transaction; %s saw the first, %s"
                .formatted(
                    txn.who(),
                    there.value(),
                    there.key(),
                    other.value(),
                    other.key(),
                    seen.txn().who(),
                    forEver ? "but no read ever saw the second" : missing(seen, read)),
            txn,
            seen.txn(),
            forEver ? lists.last(other.key()).map(Read::txn).orElse(read.txn()) : read.txn());
      }
    }
  }

  private static String missing(Read seen, Read read) {
    return seen.txn() == read.txn()
        ? "but not the second"
        : read.txn().who() + ", which began after that, did not see the second";
  }

  /** Checks a single read. */
  private void one(Read read) {
    var once = new HashSet<@Nullable Object>();
    for (Object element : read.list()) {
      if (!once.add(element)) {
        add(
            "duplicate-element",
            "%s appears twice in list %s, but was appended once%s"
                .formatted(element, read.key(), retried(read, element)),
            lists.writer(read.key(), element).orElse(null),
            read.txn());
      }
      Optional<Txn> writer = lists.writer(read.key(), element);
      if (writer.isEmpty()) {
        add(
            "thin-air-read",
            "%s appears in list %s, but was never appended".formatted(element, read.key()),
            read.txn());
      } else if (writer.get().isFailed()) {
        add(
            "aborted-read",
            "%s read %s in list %s, but the transaction that appended it failed"
                .formatted(read.txn().who(), element, read.key()),
            writer.get(),
            read.txn());
      } else if (read.txn().precedes(writer.get())) {
        add(
            "future-read",
            "%s read %s in list %s before the transaction that appended it began"
                .formatted(read.txn().who(), element, read.key()),
            read.txn(),
            writer.get());
      }
    }
    internal(read);
  }

  /** Returns a hint if the append was indeterminate, because clients retry those. */
  private String retried(Read read, @Nullable Object element) {
    return lists
        .writer(read.key(), element)
        .filter(writer -> !writer.isOk() && !writer.isFailed())
        .map(writer ->
            ", by " + writer.who() + "; that append is indeterminate, so it was probably retried")
        .orElse("");
  }

  /** Checks that a transaction sees its own appends, and that its reads are repeatable. */
  private void internal(Read read) {
    var expected = new ArrayList<@Nullable Object>(read.list().subList(0, read.foreign()));
    for (Step step : read.txn().steps()) {
      if (!step.key().equals(read.key())) {
        continue;
      }
      if (step.f().equals("append")) {
        expected.add(step.value());
      } else if (!expected.equals(step.value() == null ? List.of() : step.value())) {
        add(
            "internal",
            "%s's read of %s contradicts the earlier reads and appends of the same transaction"
                .formatted(read.txn().who(), read.key()),
            read.txn());
      }
    }
  }

  /** Checks that, of any two reads of a list, one is a prefix of the other. */
  private void orders() {
    for (var entry : lists.reads().entrySet()) {
      Read last = lists.last(entry.getKey()).orElseThrow();
      for (Read read : entry.getValue()) {
        if (lists.isIncompatible(read)) {
          differs(read, last, ListTransactions.alike(read.list(), last.list()));
        }
      }
    }
  }

  private void differs(Read read, Read last, int at) {
    Object element = read.list().get(at);
    boolean isLonger = at == last.list().size();
    if (isLonger && !read.txn().precedes(last.txn())) {
      return;
    }
    if (last.list().contains(element)) {
      add(
          "incompatible-order",
          "%s and %s read list %s in incompatible orders: neither result is a prefix of the other"
              .formatted(read.txn().who(), last.txn().who(), read.key()),
          read.txn(),
          last.txn());
      return;
    }
    Optional<Txn> writer = lists.writer(read.key(), element);
    if (writer.isPresent() && writer.get() != read.txn() && !writer.get().isFailed()) {
      boolean wasOk = writer.get().isOk();
      add(
          wasOk ? "lost-append" : "dirty-read",
          "%s read %s in list %s, but it is missing from the last read"
              .formatted(read.txn().who(), element, read.key()),
          writer.get(),
          read.txn(),
          last.txn());
    }
  }

  /** Checks that an acknowledged append is visible to every transaction that begins later. */
  private void lost() {
    for (Txn txn : lists.txns()) {
      if (txn.isOk() && !tornApart.contains(txn)) {
        ListTransactions.appends(txn).forEach(appended -> lost(txn, appended));
      }
    }
  }

  private void lost(Txn txn, Version appended) {
    List<Read> reads = lists.reads(appended.key());
    Read last = lists.last(appended.key()).orElse(null);
    if (last == null) {
      return;
    }
    int place = lists.place(appended);
    if (place < 0 && txn.precedes(last.txn())) {
      add(
          "lost-append",
          "%s was appended to %s and acknowledged, but is missing from the last read"
              .formatted(appended.value(), appended.key()),
          txn,
          last.txn());
      return;
    }
    for (Read read : reads) {
      if (place >= 0
          && read.list().size() <= place
          && txn.precedes(read.txn())
          && read.txn() != txn) {
        add(
            "stale-read",
            "%s appended %s to %s, but %s, which began after that, did not see it"
                .formatted(txn.who(), appended.value(), appended.key(), read.txn().who()),
            txn,
            read.txn());
        return;
      }
    }
  }

  /** Reports two transactions that read the same state of a list and both appended to it. */
  private void updates() {
    for (var entry : lists.reads().entrySet()) {
      Map<List<?>, Txn> byState = new HashMap<>();
      for (Read read : entry.getValue()) {
        boolean appends =
            ListTransactions.appends(read.txn()).stream()
                .anyMatch(one -> one.key().equals(entry.getKey()));
        if (!appends) {
          continue;
        }
        Txn twin = byState.put(read.list().subList(0, read.foreign()), read.txn());
        if (twin != null) {
          add(
              "lost-update",
              "%s and %s both read the same state of list %s, appended to it and"
                      .formatted(twin.who(), read.txn().who(), entry.getKey())
                  + " committed: neither saw the other's append",
              twin,
              read.txn());
        }
      }
    }
  }

  /** Checks that an element that was read is visible to every transaction that begins later. */
  private void stale(List<Read> reads) {
    for (Read longer : reads) {
      for (Read read : reads) {
        if (read.list().size() < longer.list().size() && longer.txn().precedes(read.txn())) {
          add(
              "stale-read",
              "%s read %d elements in list %s, but %s, which completed earlier, read %d"
                  .formatted(
                      read.txn().who(),
                      read.list().size(),
                      read.key(),
                      longer.txn().who(),
                      longer.list().size()),
              longer.txn(),
              read.txn());
          return;
        }
      }
    }
  }
}
