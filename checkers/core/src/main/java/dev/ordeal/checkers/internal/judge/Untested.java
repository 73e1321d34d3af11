package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.Inventory.Item;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives what a list of experiments has not tested: whatever was measured, less what was disturbed
 * or observed. The shards of a list give one result.
 */
public final class Untested {
  /** What is not tested, the most important first. */
  public enum Kind {
    /** The single requests of a link, whose protocol is the reason. */
    UNREADABLE,
    TABLE,
    REQUEST,
    LINK,
    FAULT
  }

  /**
   * One thing that is not tested.
   *
   * @param link that of a request or a table; otherwise empty
   * @param reason a clause for display
   * @param isRoutine whether no list would test it, so that it calls for no action
   */
  public record Entry(Kind kind, String link, String name, String reason, boolean isRoutine) {
    /** Returns whether an obligation has the same link or kind of fault as its subject. */
    public boolean isAbout(Obligation one) {
      return one.subject().equals(name)
          && ((kind == Kind.LINK && one.kind() == Obligation.Kind.LINK)
              || (kind == Kind.FAULT && one.kind() == Obligation.Kind.FAULT));
    }
  }

  /**
   * A run of the list, or of one of its shards.
   *
   * @param facts those of its sessions, in order
   */
  public record Share(
      ExperimentLog log, List<ExperimentRow> rows, Evidence evidence, List<RecordedFacts> facts) {}

  private final List<Share> shares;
  private final Map<String, ExperimentRow> rows = new HashMap<>();
  private final Map<List<Object>, Item> items = new LinkedHashMap<>();

  private Untested(List<Share> shares) {
    this.shares = shares;
    for (Share share : shares) {
      // Of all shards, the one that was to run an experiment knows why it did not.
      for (ExperimentRow row : share.rows) {
        ExperimentRow known = rows.get(row.name());
        if (known == null || !(hasRun(known) || isForeign(row, share.log))) {
          rows.put(row.name(), row);
        }
      }
    }
    facts()
        .flatMap(one -> Inventory.in(one).items().stream())
        .forEach(
            one -> items.merge(List.of(one.kind(), one.link(), one.name()), one, Untested::joined));
  }

  /** Returns what none of some shares has tested. */
  public static List<Entry> in(List<Share> shares) {
    var all = new Untested(shares);
    return Stream.of(all.unreadable(), all.requests(), all.tables(), all.links(), all.faults())
        .flatMap(some -> some)
        .toList();
  }

  private static boolean isForeign(ExperimentRow row, ExperimentLog log) {
    return log.entries().stream()
        .filter(one -> one.name().equals(row.name()))
        .flatMap(one -> one.omission().stream())
        .anyMatch(one -> one.reason() == ExperimentLog.Reason.OTHER_SHARD);
  }

  private static boolean hasRun(ExperimentRow row) {
    return row.status() != Status.NOT_RUN && row.status() != Status.INCONCLUSIVE;
  }

  private static Item joined(Item first, Item later) {
    var experiments = Stream.concat(first.experiments().stream(), later.experiments().stream());
    return new Item(
        first.kind(), first.link(), first.name(), first.sent(), experiments.distinct().toList());
  }

  private Stream<RecordedFacts> facts() {
    return shares.stream().flatMap(one -> one.facts.stream());
  }

  private Stream<Item> items(Inventory.Kind kind) {
    return items.values().stream().filter(one -> one.kind() == kind);
  }

  private Stream<ExperimentRow> rows(Stream<String> names) {
    return names.flatMap(name -> Stream.ofNullable(rows.get(name)));
  }

  /**
   * Returns why some experiments have not tested their subject, unless the list has none. The
   * reason of one that was attempted says more than that of one that was left out.
   */
  private Optional<String> reason(Stream<String> experiments) {
    var own = rows(experiments).toList();
    return own.stream().anyMatch(Untested::hasRun)
        ? Optional.of("never confirmed")
        : own.stream()
            .min(Comparator.comparing(row -> row.attempt().isEmpty()))
            .map(row -> row.status() == Status.NOT_RUN ? row.detail() : "inconclusive");
  }

  private Stream<Entry> unreadable() {
    return items(Inventory.Kind.UNREADABLE)
        .map(one -> new Entry(Kind.UNREADABLE, "", one.link(), one.name(), false));
  }

  private Stream<Entry> requests() {
    return items(Inventory.Kind.REQUEST)
        .filter(one -> rows(one.experiments().stream()).noneMatch(Untested::hasRun))
        .map(one ->
            new Entry(
                Kind.REQUEST,
                one.link(),
                one.name(),
                reason(one.experiments().stream()).orElse(reason(one.sent())),
                one.sent() == Inventory.Sent.AT_START && one.experiments().isEmpty()));
  }

  private static String reason(Inventory.Sent sent) {
    return switch (sent) {
      case REGULARLY -> "not in the list";
      case ONCE -> "sent only once in the baseline";
      case AT_START -> "sent at a start, but not in the baseline";
      case AFTER_FAULT -> "sent only after the baseline";
      case ELSEWHERE -> "not on a link of the list";
    };
  }

  private Stream<Entry> tables() {
    var known = facts().flatMap(one -> Inventory.in(one).queried().stream()).toList();
    return items(Inventory.Kind.TABLE)
        .filter(one ->
            !known.isEmpty() && known.stream().noneMatch(words -> words.contains(one.name())))
        .map(one ->
            new Entry(
                Kind.TABLE,
                one.link(),
                one.name(),
                "changed under load, but in no SQL observer",
                false));
  }

  private Stream<Obligation> obligations(String link, Obligation.Status status) {
    return shares.stream()
        .flatMap(one -> one.evidence.obligations().stream())
        .filter(one -> one.kind() == Obligation.Kind.LINK && one.subject().equals(link))
        .filter(one -> one.status() == status);
  }

  private Stream<Entry> links() {
    return facts()
        .flatMap(one -> LinkFacts.in(one).stream())
        .flatMap(links ->
            links.uses().stream()
                .filter(use -> use.isUsed())
                .map(use -> links.subject(use.from(), use.to())))
        .distinct()
        .sorted()
        .filter(link -> obligations(link, Obligation.Status.MET).findAny().isEmpty())
        .map(link ->
            new Entry(
                Kind.LINK,
                "",
                link,
                reason(experimentsOf(link)).orElse("no experiment disturbed it"),
                link.equals(LinkFacts.CLIENTS)));
  }

  private Stream<String> experimentsOf(String link) {
    return shares.stream()
        .flatMap(one -> one.log.entries().stream())
        .filter(one -> one.target().equals(link))
        .map(ExperimentLog.Entry::name);
  }

  private Stream<Entry> faults() {
    Map<String, List<String>> listed =
        items(Inventory.Kind.FAULT).collect(Collectors.toMap(Item::name, Item::experiments));
    var kinds = new TreeSet<>(FaultTraits.kinds());
    kinds.addAll(listed.keySet());
    shares.stream()
        .flatMap(one -> one.evidence.faults().entrySet().stream())
        .filter(kind -> kind.getValue().bit() > 0)
        .forEach(kind -> kinds.remove(kind.getKey()));
    // Older runs have not recorded which kinds their experiments inject.
    String otherwise = listed.isEmpty() ? "never confirmed" : "not in the list of this stack";
    return kinds.stream()
        .map(kind ->
            new Entry(
                Kind.FAULT,
                "",
                kind,
                reason(listed.getOrDefault(kind, List.of()).stream()).orElse(otherwise),
                !listed.containsKey(kind)));
  }
}
