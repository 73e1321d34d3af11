package dev.ordeal.harness.internal.run.judge;

import dev.ordeal.checkers.Evidence.Span;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Recovery.Comeback;
import dev.ordeal.checkers.Recovery.Healed;
import dev.ordeal.checkers.Recovery.Load;
import dev.ordeal.checkers.Recovery.Outage;
import dev.ordeal.checkers.Recovery.Wait;
import dev.ordeal.checkers.internal.recovery.Availability;
import dev.ordeal.checkers.internal.recovery.Availability.Spell;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.RecoveryError;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.report.internal.RecoveryText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks the recovery assertions of {@code Run} against the measured recovery metrics. */
public record RecoveryClaims(History history, Recovery recovery, String text) {

  public void recoversWithin(Duration limit) {
    var healed = healed();
    if (healed.isEmpty()) {
      throw unclear("no fault was injected and healed");
    }
    judge(
        healed,
        Healed::firstOk,
        Healed::watched,
        limit,
        "no operation succeeded within ",
        "the first success came ");
    nodesRecoverWithin(limit);
  }

  /** The cluster's metrics hide a node that stays down while the others serve. */
  private void nodesRecoverWithin(Duration limit) {
    var worst = recovery.worstNode().filter(node -> node.getValue().length().compareTo(limit) > 0);
    if (worst.isPresent()) {
      Wait wait = worst.get().getValue();
      String end =
          wait.end()
              .map(at ->
                  "it took " + RecoveryText.words(wait.length()) + ":\n    " + history.get(at))
              .orElse("it was still failing after " + RecoveryText.words(wait.length()));
      throw broken(
          describeRecovery(wait)
              + worst.get().getKey()
              + " did not recover within "
              + RecoveryText.words(limit)
              + "; "
              + end);
    }
    for (var node : recovery.nodes().entrySet()) {
      Optional<Wait> pending = node.getValue().pending();
      if (pending.isPresent()) {
        throw unclear(
            describeRecovery(pending.get())
                + node.getKey()
                + " was still failing when it was last observed, and had been observed for only "
                + RecoveryText.words(pending.get().length()));
      }
    }
  }

  private static String describeRecovery(Healed fault) {
    return span(fault) + ":\n  ";
  }

  private String describeRecovery(Wait wait) {
    return describeRecovery(recovery.faults().get(wait.fault()));
  }

  public void regainsThroughputWithin(Duration limit) {
    OptionalDouble baseline = recovery.calmThroughput();
    // A fault healed by the final heal, or shortly before it, is not followed by normal load.
    var inMain = healed().stream().filter(RecoveryClaims::isMeasured).toList();
    if (baseline.isEmpty() || inMain.isEmpty()) {
      throw unclear(
          baseline.isEmpty()
              ? "measuring the baseline throughput requires a fault-free period of "
                  + RecoveryText.words(recovery.window())
                  + ", but there was none"
              : "no fault was healed before the final heal");
    }
    String throughput = String.format(Locale.ROOT, "%.1f ok/s", baseline.getAsDouble());
    judge(
        inMain,
        Healed::throughput,
        Healed::measured,
        limit,
        "throughput did not return to 90 % of the baseline of " + throughput + " within ",
        "it returned ");
    nodesRecoverWithin(limit);
  }

  private static boolean isMeasured(Healed fault) {
    return fault.throughput().isPresent() || !fault.measured().isZero();
  }

  private void judge(
      List<Healed> faults,
      Function<Healed, Optional<Comeback>> measure,
      Function<Healed, Duration> watched,
      Duration limit,
      String late,
      String when) {
    for (Healed fault : faults) {
      Optional<Comeback> back = measure.apply(fault);
      Duration took = back.map(Comeback::after).orElse(watched.apply(fault));
      if (took.compareTo(limit) > 0) {
        String end = back.map(moment -> when + came(fault, moment)).orElse("none was observed");
        throw broken(describeRecovery(fault) + late + RecoveryText.words(limit) + "; " + end);
      }
    }
    for (Healed fault : faults) {
      if (measure.apply(fault).isEmpty()) {
        throw unclear(
            describeRecovery(fault)
                + "the limit is "
                + RecoveryText.words(limit)
                + ", but the fault-free time observed after the heal was only "
                + RecoveryText.words(watched.apply(fault)));
      }
    }
  }

  public void unavailableAtMost(Duration limit) {
    Optional<Outage> longest = recovery.longest();
    if (longest.isEmpty()) {
      throw unclear("no client sent a request");
    }
    Outage outage = longest.get();
    if (outage.length().compareTo(limit) > 0) {
      throw broken(
          "for %s, from %s to %s, clients sent requests but none succeeded; expected at most %s%s"
              .formatted(
                  RecoveryText.words(outage.length()),
                  time(outage.from()),
                  time(outage.to()),
                  RecoveryText.words(limit),
                  faultsDuring(outage)));
    }
    nodesUnavailableAtMost(limit);
  }

  /** A node may be unavailable during a fault, so only fault-free time counts for it. */
  private void nodesUnavailableAtMost(Duration limit) {
    var worst =
        recovery.nodes().entrySet().stream()
            .flatMap(node ->
                node.getValue().longest().map(one -> Map.entry(node.getKey(), one)).stream())
            .max(Comparator.comparing(node -> node.getValue().length()))
            .filter(node -> node.getValue().length().compareTo(limit) > 0);
    if (worst.isPresent()) {
      Outage outage = worst.get().getValue();
      throw broken(
          "for %s, from %s to %s, %s failed while no fault was active; expected at most %s"
              .formatted(
                  RecoveryText.words(outage.length()),
                  time(outage.from()),
                  time(outage.to()),
                  worst.get().getKey(),
                  RecoveryText.words(limit)));
    }
  }

  private String faultsDuring(Outage outage) {
    var met =
        recovery.faults().stream()
            .filter(fault -> fault.injected().compareTo(outage.to()) <= 0)
            .filter(
                fault -> fault.healed().map(to -> to.compareTo(outage.from()) >= 0).orElse(true))
            .map(RecoveryClaims::span)
            .collect(Collectors.joining(", "));
    return "\n  faults active in that period: " + (met.isEmpty() ? "none" : met);
  }

  public void toleratesAtLeast(double least) {
    OptionalDouble rate = recovery.faultToleranceRate();
    if (rate.isEmpty()) {
      throw unclear(
          "with faults: " + share(recovery.storm()) + "; baseline: " + share(recovery.calm()));
    }
    if (rate.getAsDouble() < least) {
      var worst =
          recovery.kinds().entrySet().stream()
              .filter(kind -> kind.getValue().storm().share().isPresent())
              .min(
                  Comparator.comparingDouble(kind -> kind.getValue().storm().share().getAsDouble()))
              .map(kind ->
                  "; the worst fault was " + kind.getKey() + ": " + share(kind.getValue().storm()))
              .orElse("");
      throw broken(
          "the fault tolerance rate is %.3f (with faults %s, baseline %s); expected at least %s%s"
              .formatted(
                  rate.getAsDouble(),
                  share(recovery.storm()),
                  share(recovery.calm()),
                  least,
                  worst));
    }
  }

  public void staysAvailable(Availability availability, List<String> functions) {
    String what = functions.isEmpty() ? "operation" : String.join(" or ", functions);
    var tried =
        availability.spells().stream().filter(window -> window.of(functions).tried() > 0).toList();
    if (tried.isEmpty()) {
      throw unclear("clients invoked no " + what + " while a fault was active");
    }
    for (Spell window : tried) {
      if (window.of(functions).isInVain()) {
        throw broken(
            span(window.kind(), window.id(), window.span())
                + ":\n  no "
                + what
                + " succeeded while it was active; attempts: "
                + window.of(functions).tried()
                + (window.error().isEmpty() ? "" : "; " + window.error()));
      }
    }
  }

  private static String share(Load load) {
    return load.share().isEmpty()
        ? "no requests"
        : String.format(
            Locale.ROOT,
            "%.1f %% ok (%d of %d)",
            100 * load.share().getAsDouble(),
            load.ok(),
            load.operations());
  }

  private List<Healed> healed() {
    return recovery.faults().stream()
        .filter(fault -> fault.healed().isPresent() && hasRequestAfter(fault))
        .toList();
  }

  private static boolean hasRequestAfter(Healed fault) {
    return fault.firstOk().isPresent() || !fault.watched().isZero();
  }

  private String came(Healed fault, Comeback back) {
    Duration passed = back.at().minus(fault.healed().orElseThrow());
    // Show the elapsed time only if other faults made it much longer. It is always slightly longer,
    // because the first request follows the heal with a small delay.
    boolean isLonger = passed.minus(back.after()).compareTo(back.after().dividedBy(10)) > 0;
    String others = isLonger ? " (" + RecoveryText.words(passed) + " including other faults)" : "";
    return RecoveryText.words(back.after())
        + " after the heal"
        + others
        + ":\n    "
        + history.get(back.index());
  }

  private static String span(Healed fault) {
    return span(fault.kind(), fault.id(), new Span(fault.injected(), fault.healed()));
  }

  private static String span(String kind, String id, Span span) {
    return (id.isEmpty() ? kind : id)
        + " (injected at "
        + time(span.from())
        + span.to().map(healed -> ", healed at " + time(healed)).orElse(", never healed")
        + ")";
  }

  private RecoveryError broken(String what) {
    return new RecoveryError(what + "\n" + text);
  }

  private InconclusiveError unclear(String why) {
    return new InconclusiveError("recovery cannot be checked: " + why + "\n" + text);
  }

  private static String time(Duration sinceBegin) {
    return Notation.moment(sinceBegin.toNanos());
  }
}
