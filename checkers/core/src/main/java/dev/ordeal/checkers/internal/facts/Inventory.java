package dev.ordeal.checkers.internal.facts;

import dev.ordeal.history.internal.fields.PlainFields;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a session of experiments has measured of its system, and could therefore have tested.
 *
 * @param queried the words of the observers' SQL queries; absent if the workload has no observers
 */
public record Inventory(List<Item> items, Optional<List<String>> queried) {
  private static final String KEY = "inventory";
  private static final String QUERIED = "queried-words";
  private static final String NESTED = "nested-list";

  /** What an item is. */
  public enum Kind {
    /** A kind of request that may write. */
    REQUEST,
    /** The traffic of a link whose requests have no names. The item's name is its protocol. */
    UNREADABLE,
    /** A table to which a service wrote under load, without faults. */
    TABLE,
    /** A kind of fault for which the list has experiments. */
    FAULT
  }

  /** When a request was sent. */
  public enum Sent {
    REGULARLY,
    ONCE,
    AT_START,
    AFTER_FAULT,
    /** On a link that the list spares. */
    ELSEWHERE
  }

  /**
   * One thing that could be tested.
   *
   * @param link such as {@code app->db}; empty for a fault
   * @param experiments the names of those that are placed at it, or inject it
   */
  public record Item(Kind kind, String link, String name, Sent sent, List<String> experiments) {
    private Map<String, Object> plain() {
      return new TreeMap<>(
          Map.of(
              "kind",
              PlainFields.word(kind),
              "link",
              link,
              "name",
              name,
              "sent",
              PlainFields.word(sent),
              "experiments",
              experiments));
    }

    private static Item of(PlainFields fields) {
      return new Item(
          fields.constant("kind", Kind.class),
          fields.text("link"),
          fields.text("name"),
          fields.constant("sent", Sent.class),
          fields.texts("experiments"));
    }
  }

  /** Returns that of a session. It is empty before format 15. */
  public static Inventory in(RecordedFacts recorded) {
    var fields = PlainFields.lenient(recorded.measurements());
    return new Inventory(fields.objects(KEY, Item::of), fields.maybe(QUERIED, PlainFields::texts));
  }

  /** Returns the recorded facts with some items. */
  public static RecordedFacts withItems(RecordedFacts recorded, List<Item> items) {
    return recorded.with(KEY, items.stream().map(Item::plain).toList());
  }

  /** Returns the recorded facts with the items of a list that is a part of another plan. */
  public static RecordedFacts withNested(RecordedFacts recorded, List<Item> items) {
    return withItems(recorded, items).with(NESTED, true);
  }

  /** Returns whether the items are of such a list, and not of a session. */
  public static boolean isNested(RecordedFacts recorded) {
    return recorded.measurements().containsKey(NESTED);
  }

  /** Returns the recorded facts with the words of the observers' SQL queries. */
  public static RecordedFacts withQueried(RecordedFacts recorded, Collection<String> words) {
    return recorded.with(QUERIED, List.copyOf(new TreeSet<>(words)));
  }
}
