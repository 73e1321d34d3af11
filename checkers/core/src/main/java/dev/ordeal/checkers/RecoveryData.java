package dev.ordeal.checkers;

import dev.ordeal.checkers.Recovery.Comeback;
import dev.ordeal.checkers.Recovery.Healed;
import dev.ordeal.checkers.Recovery.Latency;
import dev.ordeal.checkers.Recovery.Load;
import dev.ordeal.checkers.Recovery.OfKind;
import dev.ordeal.checkers.Recovery.OfNode;
import dev.ordeal.checkers.Recovery.Outage;
import dev.ordeal.checkers.Recovery.Wait;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Converts {@link Recovery} to and from plain data. Times are in nanoseconds, and unknown values
 * are omitted.
 */
final class RecoveryData {
  private RecoveryData() {}

  static Map<String, Object> plain(Recovery recovery) {
    var data = new LinkedHashMap<String, Object>();
    data.put("calm", plain(recovery.calm()));
    data.put("storm", plain(recovery.storm()));
    recovery.calmThroughput().ifPresent(rate -> data.put("calm_ok_per_second", rate));
    recovery.faultToleranceRate().ifPresent(rate -> data.put("fault_tolerance_rate", rate));
    data.put("window_ns", recovery.window().toNanos());
    recovery.longest().ifPresent(outage -> data.put("longest_unavailability", plain(outage)));
    data.put("faults", recovery.faults().stream().map(RecoveryData::plain).toList());
    var kinds = new LinkedHashMap<String, Object>();
    recovery.kinds().forEach((kind, all) -> kinds.put(kind, plain(all)));
    data.put("kinds", kinds);
    if (!recovery.nodes().isEmpty()) {
      var nodes = new LinkedHashMap<String, Object>();
      recovery.nodes().forEach((name, node) -> nodes.put(name, plain(node)));
      data.put("nodes", nodes);
    }
    return data;
  }

  private static Map<String, Object> plain(OfNode node) {
    var data = new LinkedHashMap<String, Object>();
    node.slowest().ifPresent(wait -> data.put("slowest", plain(wait)));
    node.pending().ifPresent(wait -> data.put("pending", plain(wait)));
    node.longest().ifPresent(outage -> data.put("longest_unavailability", plain(outage)));
    return data;
  }

  private static Map<String, Object> plain(Wait wait) {
    var data = new LinkedHashMap<String, Object>();
    data.put("fault", (long) wait.fault());
    data.put("length_ns", wait.length().toNanos());
    wait.end().ifPresent(index -> data.put("index", (long) index));
    return data;
  }

  private static Map<String, Object> plain(Load load) {
    var data = new LinkedHashMap<String, Object>();
    data.put("operations", load.operations());
    data.put("ok", load.ok());
    load.latency()
        .ifPresent(latency -> {
          data.put("p50_ns", latency.p50().toNanos());
          data.put("p95_ns", latency.p95().toNanos());
          data.put("p99_ns", latency.p99().toNanos());
          data.put("max_ns", latency.max().toNanos());
        });
    return data;
  }

  private static Map<String, Object> plain(Outage outage) {
    var data = new LinkedHashMap<String, Object>();
    data.put("from_ns", outage.from().toNanos());
    data.put("to_ns", outage.to().toNanos());
    return data;
  }

  private static Map<String, Object> plain(Comeback back) {
    var data = new LinkedHashMap<String, Object>();
    data.put("at_ns", back.at().toNanos());
    data.put("after_ns", back.after().toNanos());
    data.put("index", (long) back.index());
    return data;
  }

  private static Map<String, Object> plain(Healed fault) {
    var data = new LinkedHashMap<String, Object>();
    data.put("kind", fault.kind());
    data.put("id", fault.id());
    data.put("injected_ns", fault.injected().toNanos());
    fault.healed().ifPresent(time -> data.put("healed_ns", time.toNanos()));
    data.put("storm", plain(fault.storm()));
    fault.longest().ifPresent(outage -> data.put("longest_unavailability", plain(outage)));
    fault.firstOk().ifPresent(back -> data.put("first_ok", plain(back)));
    fault.throughput().ifPresent(back -> data.put("throughput", plain(back)));
    data.put("watched_ns", fault.watched().toNanos());
    data.put("measured_ns", fault.measured().toNanos());
    return data;
  }

  private static Map<String, Object> plain(OfKind kind) {
    var data = new LinkedHashMap<String, Object>();
    data.put("injected", (long) kind.injected());
    data.put("healed", (long) kind.healed());
    data.put("storm", plain(kind.storm()));
    kind.longest().ifPresent(outage -> data.put("longest_unavailability", plain(outage)));
    data.put("returned", (long) kind.returned());
    kind.firstOk().ifPresent(time -> data.put("first_ok_ns", time.toNanos()));
    data.put("regained", (long) kind.regained());
    kind.throughput().ifPresent(time -> data.put("throughput_ns", time.toNanos()));
    return data;
  }

  /** Parses plain data; returns empty if it is malformed, as it may be in an untrusted file. */
  static Optional<Recovery> read(@Nullable Object data) {
    try {
      return Optional.of(recovery(PlainFields.strict(data)));
    } catch (IllegalArgumentException | ArithmeticException notOne) {
      return Optional.empty();
    }
  }

  private static Recovery recovery(PlainFields data) {
    return new Recovery(
        load(data, "calm"),
        load(data, "storm"),
        data.plain("calm_ok_per_second") instanceof Number rate
            ? OptionalDouble.of(rate.doubleValue())
            : OptionalDouble.empty(),
        data.nanos("window_ns"),
        data.maybeObject("longest_unavailability").map(RecoveryData::outage),
        data.objects("faults", RecoveryData::fault),
        data.entries("kinds", (all, name) -> kind(all.object(name))),
        data.has("nodes")
            ? data.entries("nodes", (all, name) -> node(all.object(name)))
            : Map.of());
  }

  private static OfNode node(PlainFields data) {
    return new OfNode(
        data.maybeObject("slowest").map(RecoveryData::waited),
        data.maybeObject("pending").map(RecoveryData::waited),
        data.maybeObject("longest_unavailability").map(RecoveryData::outage));
  }

  private static Wait waited(PlainFields data) {
    return new Wait(
        data.count("fault"), data.nanos("length_ns"), data.maybe("index", PlainFields::count));
  }

  private static Healed fault(PlainFields data) {
    return new Healed(
        data.text("kind"),
        data.text("id"),
        data.nanos("injected_ns"),
        data.maybe("healed_ns", PlainFields::nanos),
        load(data, "storm"),
        data.maybeObject("longest_unavailability").map(RecoveryData::outage),
        data.maybeObject("first_ok").map(RecoveryData::back),
        data.maybeObject("throughput").map(RecoveryData::back),
        data.nanos("watched_ns"),
        data.nanos("measured_ns"));
  }

  private static OfKind kind(PlainFields data) {
    return new OfKind(
        data.count("injected"),
        data.count("healed"),
        load(data, "storm"),
        data.maybeObject("longest_unavailability").map(RecoveryData::outage),
        data.count("returned"),
        data.maybe("first_ok_ns", PlainFields::nanos),
        data.count("regained"),
        data.maybe("throughput_ns", PlainFields::nanos));
  }

  private static Load load(PlainFields data, String name) {
    PlainFields load = data.object(name);
    Optional<Latency> latency =
        load.has("p50_ns")
            ? Optional.of(
                new Latency(
                    load.nanos("p50_ns"),
                    load.nanos("p95_ns"),
                    load.nanos("p99_ns"),
                    load.nanos("max_ns")))
            : Optional.empty();
    return new Load(load.number("operations"), load.number("ok"), latency);
  }

  private static Outage outage(PlainFields data) {
    return new Outage(data.nanos("from_ns"), data.nanos("to_ns"));
  }

  private static Comeback back(PlainFields data) {
    return new Comeback(data.nanos("at_ns"), data.nanos("after_ns"), data.count("index"));
  }
}
