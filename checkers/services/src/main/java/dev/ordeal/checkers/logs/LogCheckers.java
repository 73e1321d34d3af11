package dev.ordeal.checkers.logs;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checkers.Checker;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checker for append-only logs whose records have offsets. Each key names one log, which must
 * be empty at the start. The values of one key must be unique, and offsets may have gaps.
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th></tr>
 * <tr><td>{@code send}</td><td>{@code [[send key value]]}</td>
 *     <td>{@code [[send key [offset value]]]}; the offset may be nil</td></tr>
 * <tr><td>{@code poll}</td><td>{@code [[poll]]}</td>
 *     <td>{@code [[poll {key [[offset value] ...]}]]}</td></tr>
 * <tr><td>{@code txn}</td><td>several such steps, and {@code [abort]} if it is to fail</td>
 *     <td>the steps with their results</td></tr>
 * <tr><td>{@code seek}</td><td>{@code {key offset}}, or {@code [key ...]} for their beginnings</td>
 *     <td></td></tr>
 * <tr><td>{@code assign}</td><td>{@code [key ...]}; new ones are read from unknown offsets</td>
 *     <td></td></tr>
 * <tr><td>{@code subscribe}</td><td>{@code [key ...]}, to be read as a member of the group</td>
 *     <td></td></tr>
 * <tr><td>{@code commit}</td><td>{@code {key offset}}, the next offsets to read</td><td></td></tr>
 * <tr><td>{@code committed}</td><td>{@code [key ...]}</td><td>{@code {key offset}}</td></tr>
 * </table>
 *
 * <p>An operation with several steps is a transaction, whatever its name. A further step {@code
 * [rebalance [key ...]]} in its result shows that a rebalance moved the consumer between its polls.
 *
 * <p>Each process is one consumer. Its positions are unknown after an indeterminate operation, and
 * in a trial also after a failed one. The steps are those of Jepsen's and Maelstrom's Kafka
 * workloads, whose {@code crash} and {@code debug-topic-partitions} are accepted too.
 *
 * <p>A commit that failed may still take effect, because client libraries retry commits and report
 * only the last attempt.
 *
 * <p>A file from your own producers and consumers may have one row for each sent or polled record
 * instead of steps. It needs the fields {@code key}, {@code offset} and {@code value}, and the
 * functions {@code send} and {@code poll}. Rows with the same client, start and end are one poll,
 * unless the start equals the end. A poll without an offset and a value is empty. In any file, an
 * offset may be a whole number or its text.
 *
 * <pre>
 * client,op,key,offset,value,start,end
 * producer,send,k0,0,a,10,15
 * producer,send,k0,1,b,20,25
 * consumer,poll,k0,0,a,30,35
 * consumer,poll,k0,1,b,30,35
 * </pre>
 *
 * <p>In Jepsen's histories, an {@code assign} with {@code :seek-to-beginning?} is a seek to offset
 * 0. The polls of failed and indeterminate operations are checked too. After a failure, the
 * consumer must continue from where it was before. A group may move on after a failed single {@code
 * poll}, which is no transaction and may have committed its offsets.
 *
 * <table>
 * <caption>Jepsen's anomalies</caption>
 * <tr><th>in Jepsen</th><th>in Ordeal</th></tr>
 * <tr><td>{@code G1a}</td><td>{@code aborted-read}</td></tr>
 * <tr><td>{@code duplicate}</td><td>{@code duplicate-record}</td></tr>
 * <tr><td>{@code inconsistent-offsets}</td><td>{@code conflicting-offset}</td></tr>
 * <tr><td>{@code lost-write}</td>
 *     <td>{@code lost-record}, or {@code fractured-commit} if the transaction timed out. It is
 *     inconclusive if no consumer is known to have passed the record.</td></tr>
 * <tr><td>{@code unseen}</td>
 *     <td>Inconclusive, because the consumers may only have been slow.</td></tr>
 * <tr><td>{@code poll-skip}, {@code nonmonotonic-poll}</td>
 *     <td>{@code skipped-record}, {@code rewound-poll}. A rebalance may move a group member between
 *     operations, so there it counts only if the whole group skips a record. That includes a record
 *     that only an aborted transaction polled, although Jepsen allows this.</td></tr>
 * <tr><td>{@code int-poll-skip}, {@code int-nonmonotonic-poll}</td>
 *     <td>{@code skipped-record}, {@code rewound-poll}, also for a group member, unless {@code
 *     :rebalance-log} names the key</td></tr>
 * <tr><td>{@code nonmonotonic-send}, {@code int-nonmonotonic-send}</td>
 *     <td>{@code reordered-record}, also if only polls show the offsets</td></tr>
 * <tr><td>{@code precommitted-read}</td><td>{@code precommitted-read}</td></tr>
 * <tr><td>{@code G1c} of reads alone</td>
 *     <td>{@code circular-information-flow}, or {@code precommitted-read} if the cycle needs the
 *     order of a process or of real time</td></tr>
 * <tr><td>{@code int-send-skip}, {@code G0}, and {@code G1c} with {@code :ww-deps}</td>
 *     <td>None, as in Jepsen: the sends of concurrent transactions may interleave.</td></tr>
 * </table>
 */
public final class LogCheckers {
  private static final String NAME = "offset-log";
  private static final String ALLOWING = NAME + "-allowing-";

  private LogCheckers() {}

  /**
   * Returns {@code offset-log}, which reports every {@link LogAnomaly} but the given ones. They are
   * part of its name, as in {@code offset-log-allowing-duplicate-record,rewound-poll}.
   */
  public static Checker offsetLog(LogAnomaly... allowed) {
    var all = EnumSet.noneOf(LogAnomaly.class);
    Collections.addAll(all, allowed);
    String name = all.isEmpty() ? NAME : ALLOWING + names(all.stream(), ",");
    return Checker.reading(
        LogVocabulary.named(name), reading -> new OffsetLogCheck(reading.plain(), all).verdict());
  }

  /**
   * Returns the checker with a name that begins with {@code offset-log-allowing-}, or else empty.
   *
   * @throws IllegalArgumentException if the rest of the name is not a list of anomalies
   */
  public static Optional<Checker> named(String name) {
    if (!name.startsWith(ALLOWING)) {
      return Optional.empty();
    }
    var words = Stream.of(name.substring(ALLOWING.length()).split(",", -1));
    return Optional.of(offsetLog(words.map(LogCheckers::anomaly).toArray(LogAnomaly[]::new)));
  }

  private static LogAnomaly anomaly(String name) {
    return Stream.of(LogAnomaly.values())
        .filter(one -> one.anomalyName().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "an allowed anomaly must be one of %s, but was \"%s\""
                    .formatted(names(Stream.of(LogAnomaly.values()), ", "), name)));
  }

  private static String names(Stream<LogAnomaly> anomalies, String separator) {
    return anomalies.map(LogAnomaly::anomalyName).collect(joining(separator));
  }
}
