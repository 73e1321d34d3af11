package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.actions.internal.ResponseShape;
import dev.ordeal.checkers.anomalies.internal.AnomalyKind;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.report.internal.ValueText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds how the responses that acknowledged damaged actions differ from most others. */
public final class OddResponses {
  private static final String FALSE_SUCCESS =
      "an error that is reported as success, as by an exception handler or a fallback";
  private static final int NAMED_FIELDS = 3;
  private static final int NAME_WIDTH = 40;

  /** The acknowledgements of one kind of action, of which most have the usual shape. */
  private record Census(ResponseShape first, ResponseShape usual, long usualCount, long count) {}

  /** The unusual shape of one action's acknowledgement. */
  private record Odd(String kind, ResponseShape shape, Census census) {}

  private final History history;
  private final List<Anomaly> anomalies;
  private final Map<String, Optional<Census>> censuses = new HashMap<>();

  /** Prepares the comparison of some anomalies, whose witnesses are all from this history. */
  public OddResponses(History history, List<Anomaly> anomalies) {
    this.history = history;
    this.anomalies = anomalies;
  }

  /** Describes the difference, if this anomaly shares it with most others of its symptom. */
  public Optional<String> hint(Anomaly anomaly) {
    Odd odd = odd(anomaly).orElse(null);
    if (odd == null) {
      return Optional.empty();
    }
    var alike =
        anomalies.stream().filter(one -> Symptom.of(one).equals(Symptom.of(anomaly))).toList();
    long same = alike.stream().filter(one -> odd(one).equals(Optional.of(odd))).count();
    if (2 * same <= alike.size()) {
      return Optional.empty();
    }
    Census census = odd.census;
    return Optional.of(
        "%s got %s, but %d of the %d acknowledgements of %s had %s"
            .formatted(
                alike.size() == 1
                    ? "the damaged action"
                    : (same < alike.size() ? same + " of the " : "the ")
                        + alike.size()
                        + " damaged actions with a witness",
                described(odd.shape, census.usual),
                census.usualCount,
                census.count,
                ValueText.escape(odd.kind, NAME_WIDTH),
                described(census.usual, odd.shape)));
  }

  /** Returns the usual causes of an anomaly, or that of a loss whose response was unusual. */
  public String causes(Anomaly anomaly, AnomalyKind kind) {
    return anomaly.isDataLoss() && hint(anomaly).isPresent() ? FALSE_SUCCESS : kind.causes();
  }

  /** A witness with several actions of one kind does not show which of them is damaged. */
  private Optional<Odd> odd(Anomaly anomaly) {
    List<Op> witness = anomaly.witness();
    var firstOfKind = new LinkedHashMap<String, Op>();
    witness.stream()
        .filter(op -> op.type() == Op.Type.OK && !op.isNemesis())
        .forEach(op -> firstOfKind.putIfAbsent(op.f(), op));
    return firstOfKind.values().stream()
        .filter(op -> inputs(witness, op.f()) == 1)
        .flatMap(op -> odd(op).stream())
        .findFirst();
  }

  private static long inputs(List<Op> witness, String kind) {
    return witness.stream()
        .filter(op -> op.type() == Op.Type.INVOKE && op.f().equals(kind))
        .map(op -> Optional.ofNullable(op.value()))
        .distinct()
        .count();
  }

  private Optional<Odd> odd(Op acknowledgement) {
    return censuses
        .computeIfAbsent(acknowledgement.f(), this::census)
        .map(all ->
            new Odd(acknowledgement.f(), ResponseShape.of(acknowledgement).orElse(all.first), all))
        .filter(one -> !one.shape.equals(one.census.usual));
  }

  private Optional<Census> census(String kind) {
    var all = new ArrayList<Op>();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Op.Type.OK && history.f(at).equals(kind)) {
        all.add(history.get(at));
      }
    }
    ResponseShape first =
        all.stream().flatMap(op -> ResponseShape.firstIn(op).stream()).findFirst().orElse(null);
    if (first == null) {
      return Optional.empty();
    }
    var counts = new HashMap<ResponseShape, Long>();
    all.forEach(op -> counts.merge(ResponseShape.of(op).orElse(first), 1L, Long::sum));
    return counts.entrySet().stream()
        .filter(one -> 2 * one.getValue() > all.size())
        .findFirst()
        .map(most -> new Census(first, most.getKey(), most.getValue(), all.size()));
  }

  /** Returns the status and what sets a shape apart, such as {@code status 200 and no id}. */
  private static String described(ResponseShape shape, ResponseShape other) {
    var parts = new ArrayList<>(List.of("status " + shape.status()));
    if (shape.hasBody() != other.hasBody()) {
      parts.add(shape.hasBody() ? "a body" : "no body");
    }
    only(other, shape).forEach(field -> parts.add("no " + field));
    only(shape, other).forEach(field -> parts.add("the field " + field));
    String last = parts.remove(parts.size() - 1);
    return parts.isEmpty() ? last : String.join(", ", parts) + " and " + last;
  }

  private static Stream<String> only(ResponseShape with, ResponseShape without) {
    return with.fields().stream()
        .filter(field -> !without.fields().contains(field))
        .limit(NAMED_FIELDS)
        .map(field -> ValueText.escape(field, NAME_WIDTH));
  }
}
