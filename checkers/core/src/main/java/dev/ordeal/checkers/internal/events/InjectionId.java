package dev.ordeal.checkers.internal.events;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The id of an injection, such as {@code kill n1 #2.3, try 2}, or the name of a part of a plan,
 * such as {@code kill n1 #2}. A user's nemesis may choose any name.
 */
public record InjectionId(String name) {
  /** The id of an op that has none. */
  public static final InjectionId NONE = new InjectionId("");

  /** Stands for every run of a triggered plan in the position of a part. */
  public static final String ANY = "*";

  /** Precedes the number of an experiment in a position. */
  public static final String EXPERIMENT = "experiment";

  /** Up to run format 19, the text of a watch for a successor that the old leader must get. */
  public static final String FAILOVER_WATCH = "failover";

  /** The text of a watch during which the clients read their data instead of running the load. */
  public static final String READS_WATCH = "reads";

  /** The text of a watch during which the workload checks that the system finishes its work. */
  public static final String WORK_WATCH = "work";

  /** The text of a watch until whose end the clients begin only one operation. */
  public static final String SPARSE_WATCH = "event of one operation";

  private static final String NUMBER = " #";

  /** Returns the id with this {@link #text} and {@link #position}. */
  public static InjectionId of(String text, List<String> position) {
    return new InjectionId(position.isEmpty() ? text : text + NUMBER + String.join(".", position));
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isEmpty() {
    return name.isEmpty();
  }

  /** Returns the plan text of the fault, or the name of the part. */
  public String text() {
    int end = name.lastIndexOf(NUMBER);
    return end < 0 ? name : name.substring(0, end);
  }

  /** Returns the path through the nested plans. For an injection, it ends with its turn. */
  public List<String> position() {
    int end = name.lastIndexOf(NUMBER);
    return end < 0 ? List.of() : List.of(name.substring(end + NUMBER.length()).split("\\."));
  }

  /** Returns whether this belongs to an experiment, which reports by itself if it had no effect. */
  public boolean isOfExperiment() {
    return position().contains(EXPERIMENT);
  }

  /** Returns the first word of the text: the kind of a fault, or the name of a plan. */
  public String kind() {
    return text().split(" ", 2)[0];
  }

  /**
   * Returns whether this injects the given fault. For a timeline step, the id names only the kind.
   */
  public boolean isOf(InjectionId fault) {
    return text().equals(fault.text()) || text().equals(fault.kind());
  }

  /** Returns whether this injection has the position of a part of the plan. */
  public boolean isIn(InjectionId part) {
    List<String> own = position();
    List<String> outer = part.position();
    return own.size() >= outer.size()
        && IntStream.range(0, outer.size())
            .allMatch(i -> List.of(ANY, own.get(i)).contains(outer.get(i)));
  }

  @Override
  public String toString() {
    return name;
  }
}
