package dev.ordeal.workloads.conformance;

import static dev.ordeal.workloads.conformance.DataBug.APPLIES_TWICE;
import static dev.ordeal.workloads.conformance.DataBug.DOES_NOTHING;
import static dev.ordeal.workloads.conformance.DataBug.LOSES_AFTER_FINAL_READ;
import static dev.ordeal.workloads.conformance.DataBug.LOSES_ALL;
import static dev.ordeal.workloads.conformance.DataBug.LOSES_ONE;
import static dev.ordeal.workloads.conformance.DataBug.LOSES_ON_ONE_NODE;
import static dev.ordeal.workloads.conformance.DataBug.LOSES_SOME;
import static dev.ordeal.workloads.conformance.DataBug.NEVER_REPLICATES;
import static dev.ordeal.workloads.conformance.DataBug.SERVES_STALE;
import static dev.ordeal.workloads.conformance.DataBug.STOPS_REPLICATING;
import static dev.ordeal.workloads.conformance.NodeBug.REPLICA_HANGS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Workload;
import dev.ordeal.workloads.Caches;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.Decisions;
import dev.ordeal.workloads.Ids;
import dev.ordeal.workloads.Jobs;
import dev.ordeal.workloads.Logs;
import dev.ordeal.workloads.Requests;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.Stores;
import dev.ordeal.workloads.conformance.Broker.QueueBug;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Defines the conformance suite's entries for the set, log, request, counter, store, cache, ID,
 * decision and job workloads.
 */
final class ServiceEntries {
  private static final List<DataBug> LOSSES =
      List.of(LOSES_ONE, LOSES_SOME, LOSES_ALL, LOSES_AFTER_FINAL_READ, DOES_NOTHING);
  private static final List<DataBug> DIVERGENCES =
      List.of(LOSES_ON_ONE_NODE, STOPS_REPLICATING, NEVER_REPLICATES);
  private static final String DIVERGENT = "divergent-replicas";
  private static final Duration CACHE_LIMIT = ofMillis(200);
  private static final Duration AGAIN = ofMillis(500);

  private ServiceEntries() {}

  static List<Entry> all() {
    return Stream.of(collections(), counters(), stores(), agreements(), jobs())
        .flatMap(Function.identity())
        .map(entry -> entry.bug(REPLICA_HANGS, "no-progress"))
        .toList();
  }

  private static DataServices eventual(Testbed testbed) {
    return new DataServices(testbed, Optional.empty());
  }

  private static DataServices fresh(Testbed testbed) {
    return new DataServices(testbed, Optional.of(Duration.ZERO));
  }

  /** With a single node, data that one node lacks is lost. */
  private static Entry storing(String name, Function<Testbed, Workload> workload, String... lost) {
    var divergent = Stream.concat(Stream.of(DIVERGENT), Stream.of(lost)).toArray(String[]::new);
    return with(with(Entry.of(name, workload), LOSSES, lost), DIVERGENCES, divergent);
  }

  private static Entry with(Entry entry, List<DataBug> bugs, String... anomalies) {
    Entry result = entry;
    for (DataBug bug : bugs) {
      result = result.bug(bug, anomalies);
    }
    return result;
  }

  private static Stream<Entry> collections() {
    Stream<Entry> all =
        Stream.of(
            storing(
                    "Sets.durable",
                    w -> Sets.durable(eventual(w).collection(false)),
                    "lost-element")
                .allowing(Quirk.LATE_EFFECTS),
            storing(
                    "Sets.linearizable",
                    w -> Sets.linearizable(fresh(w).collection(false)),
                    "lost-element")
                .bug(SERVES_STALE, "stale-read"),
            storing("Logs.durable", w -> Logs.durable(eventual(w).collection(true)), "lost-append")
                .allowing(Quirk.LATE_EFFECTS),
            storing(
                    "Logs.linearizable",
                    w -> Logs.linearizable(fresh(w).collection(true)),
                    "lost-append")
                .bug(SERVES_STALE, "stale-read"));
    return Stream.concat(
        all.map(entry -> entry.bug(APPLIES_TWICE, "duplicate-element")),
        Stream.of(
            storing(
                    "Requests.idempotent",
                    w -> Requests.idempotent(eventual(w).requests()),
                    "lost-effect")
                .allowing(Quirk.LATE_EFFECTS)
                .bug(APPLIES_TWICE, "repeated-effect")));
  }

  /** A lost decrement looks like a repeated increment, so only growing counters tell them apart. */
  private static Stream<Entry> counters() {
    String lost = "lost-increment";
    String repeated = "repeated-increment";
    return Stream.of(
        storing(
                "Counters.exact growing",
                w -> Counters.of(fresh(w).counters()).growing().exact(),
                lost)
            .bug(APPLIES_TWICE, repeated)
            .bug(SERVES_STALE, "stale-read"),
        storing(
                "Counters.exact named",
                w -> Counters.of(fresh(w).counters()).named().exact(),
                lost,
                repeated)
            .bug(APPLIES_TWICE, lost, repeated),
        storing(
                "Counters.withinBounds",
                w -> Counters.of(fresh(w).counters()).growing().withinBounds(),
                lost)
            .bug(APPLIES_TWICE, repeated)
            .bug(SERVES_STALE, "stale-read"),
        storing(
                "Counters.durable",
                w -> Counters.of(eventual(w).counters()).durable(),
                lost,
                repeated)
            .allowing(Quirk.LATE_EFFECTS)
            .bug(APPLIES_TWICE, lost, repeated));
  }

  private static Stream<Entry> stores() {
    String[] lost = {"lost-write", "lost-update"};
    var lag = DataServices.LONGEST_LAG;
    Function<Testbed, Workload> cache =
        w ->
            Caches.staleFor(
                new DataServices(w, Optional.of(CACHE_LIMIT)).store(CACHE_LIMIT.minusMillis(10)),
                CACHE_LIMIT);
    return Stream.of(
        storing("Stores.durable", w -> Stores.of(eventual(w).store(lag)).durable(), lost)
            .allowing(Quirk.LATE_EFFECTS),
        storing(
                "Stores.durable on a ring",
                w -> Stores.of(eventual(w).store(lag)).onRing().durable(),
                lost)
            .allowing(Quirk.LATE_EFFECTS),
        storing(
                "Stores.linearizable",
                w -> Stores.of(fresh(w).store(lag)).cas(0.2).linearizable(),
                lost)
            .bug(SERVES_STALE, "stale-read", "lost-update"),
        with(
                with(Entry.of("Caches.staleFor", cache), LOSSES, "expired-read"),
                DIVERGENCES,
                "expired-read")
            .allowing(Quirk.LATE_EFFECTS)
            .bug(SERVES_STALE, "expired-read"));
  }

  private static Stream<Entry> agreements() {
    var bugs =
        Stream.concat(LOSSES.stream(), Stream.concat(DIVERGENCES.stream(), Stream.of(SERVES_STALE)))
            .toList();
    return Stream.of(
        with(
                Entry.of("Ids.unique", w -> Ids.unique(AgreementServices.ids(w))),
                bugs,
                "duplicate-id")
            .allowing(Quirk.LARGE_IDS),
        with(
            Entry.of("Decisions.of", w -> Decisions.of(AgreementServices.decisions(w))),
            bugs,
            "changed-decision"));
  }

  private static Stream<Entry> jobs() {
    Function<Testbed, Broker> plain = w -> new Broker(w, Optional.empty(), false);
    Function<Testbed, Broker> redelivering =
        w -> new Broker(w, Optional.of(ofMillis(100).plusNanos(w.upTo(ofSeconds(2)))), false);
    return Stream.of(
            Entry.of("Jobs.once", w -> Jobs.once(plain.apply(w).connector()))
                .bug(APPLIES_TWICE, "taken-twice"),
            Entry.of("Jobs.durable of a Queue", w -> Jobs.durable(plain.apply(w).queueConnector())),
            Entry.of("Jobs.durable", w -> Jobs.durable(redelivering.apply(w).connector()))
                .allowing(Quirk.REDELIVERY)
                .bug(QueueBug.NEVER_REDELIVERS, "lost-job"),
            Entry.of(
                    "Jobs.atLeastOnce",
                    w ->
                        Jobs.atLeastOnce(
                            new Broker(w, Optional.of(AGAIN), true).connector(), AGAIN))
                .bug(APPLIES_TWICE, "taken-after-ack")
                .bug(QueueBug.NEVER_REDELIVERS, "lost-job"))
        .map(entry ->
            with(entry, LOSSES, "lost-job").allowing(Quirk.LATE_EFFECTS, Quirk.EMPTY_POLLS));
  }
}
