package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.checkers.internal.Frequencies;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.models.KeyValueStore;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces the values in a witness to their origins. Each value must have been written before it was
 * observed, by an operation that did not fail, and at least as often as it appears.
 */
final class ValueOrigins {
  private final History history;
  private final ValueFlow<?> flow;

  /** Splits the results of a {@link KeyValueStore} into written pieces; null for other models. */
  private final @Nullable StringPieces pieces;

  ValueOrigins(History history, ValueFlow<?> flow) {
    this.history = history;
    this.flow = flow;
    this.pieces = flow.model() instanceof KeyValueStore ? new StringPieces(history, flow) : null;
  }

  /**
   * An observed value.
   *
   * @param completions the responses that contain it, in order; there are several if each removed
   *     it
   * @param times how often it must have been written
   */
  private record Shown(Item item, List<Op> completions, int times) {
    Op last() {
      return completions.get(completions.size() - 1);
    }
  }

  /** Returns an anomaly for the first value in a witness that has too few possible sources. */
  Optional<Anomaly> missing(Anomaly found) {
    List<Shown> all = shown(found);
    List<Shown> suspects = unexplained(all, found.witness().stream().mapToInt(Op::index));
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    IntStream everywhere = IntStream.range(0, history.size());
    PossibleSources sources = sources(suspects, everywhere);
    return suspects.stream()
        .filter(one -> !isExplained(one, sources))
        .findFirst()
        .or(() ->
            suspects.stream()
                .map(this::withEarlierTakes)
                .filter(one -> !isExplained(one, sources))
                .findFirst())
        .map(one -> anomaly(one, sources));
  }

  /**
   * A witness may show only the last take of a value, whose puts the earlier takes have used up.
   */
  private Shown withEarlierTakes(Shown one) {
    if (!flow.isTake(ValueFlow.ended(history, history.partner(one.last().index())))) {
      return one;
    }
    var takes = new ArrayList<Op>();
    for (int at = 0; at <= one.last().index(); at++) {
      if (history.type(at) == Type.OK && flow.isKnown(history, history.partner(at))) {
        Call call = ValueFlow.ended(history, history.partner(at));
        if (flow.isTake(call) && items(call).contains(one.item)) {
          takes.add(history.get(at));
        }
      }
    }
    return new Shown(one.item, takes, takes.size());
  }

  /** Returns the values observed in a witness, beginning with those of the violating response. */
  private List<Shown> shown(Anomaly found) {
    var shown = new ArrayList<Shown>();
    var takers = new HashMap<Item, List<Op>>();
    for (Op op : found.witness()) {
      if (op.type() != Type.OK || op.isNemesis() || !flow.model().knows(op.f())) {
        continue;
      }
      Call call = ValueFlow.ended(history, history.partner(op.index()));
      Map<Item, Integer> counts = new LinkedHashMap<>();
      items(call).forEach(item -> counts.merge(item, 1, Integer::sum));
      counts.forEach((item, times) -> {
        if (flow.isTake(call)) {
          List<Op> all = takers.computeIfAbsent(item, any -> new ArrayList<>());
          all.add(op);
          shown.add(new Shown(item, List.copyOf(all), all.size()));
        } else {
          shown.add(new Shown(item, List.of(op), times));
        }
      });
    }
    shown.sort(Comparator.comparing(one -> !one.last().equals(found.breaks())));
    return shown;
  }

  private List<Item> items(Call call) {
    List<Item> items = pieces == null ? flow.shown(call) : pieces.in(call);
    Budget.spend(10L * (1 + items.size()));
    return items;
  }

  private List<Shown> unexplained(List<Shown> all, IntStream among) {
    PossibleSources sources = sources(all, among);
    return all.stream().filter(one -> !isExplained(one, sources)).toList();
  }

  private PossibleSources sources(List<Shown> of, IntStream among) {
    Set<Item> wanted = of.stream().map(Shown::item).collect(Collectors.toSet());
    return new PossibleSources(history, flow, wanted, among);
  }

  private boolean isExplained(Shown one, PossibleSources sources) {
    boolean isTwice = one.times > 1 && flow.isGrowOnlySet();
    return !isTwice && sources.possible(one.item, one.last().index()).size() >= one.times;
  }

  private Anomaly anomaly(Shown one, PossibleSources sources) {
    int result = one.last().index();
    List<Integer> possible = sources.possible(one.item, result);
    List<Integer> failed = sources.failed(one.item, result);
    List<Integer> later = sources.later(one.item, result);
    var all = Stream.of(possible, failed, later).flatMap(List::stream).toList();
    var descriptions = CauseDescriptions.of(history, one.completions, all);
    String shows = descriptions.shows(one.last(), one.item);
    if (!failed.isEmpty() && possible.size() < one.times) {
      String others = possible.isEmpty() ? "its only source" : "another of its sources";
      String because =
          "%s, but %s, %s, failed%s"
              .formatted(
                  shows,
                  others,
                  descriptions.operation(failed.get(0)),
                  descriptions.whyFailed(failed.get(0)));
      return descriptions.anomaly("aborted-read", because, one.completions, failed.subList(0, 1));
    }
    if (!possible.isEmpty()) {
      return twice(one, possible, descriptions);
    }
    if (!later.isEmpty()) {
      String because = shows + ", before " + descriptions.operation(later.get(0)) + " began";
      return descriptions.anomaly("future-read", because, one.completions, later.subList(0, 1));
    }
    return descriptions.anomaly(
        "thin-air-read", shows + ", but that value was never written", one.completions, List.of());
  }

  private Anomaly twice(Shown one, List<Integer> possible, CauseDescriptions descriptions) {
    Object value = one.item.value();
    String sources = times(possible.size());
    String likeliest =
        descriptions.operation(possible.get(0)) + descriptions.whyRetried(possible.get(0));
    if (one.completions.size() > 1) {
      String because =
          "%s was taken %s, last by %s, but was added %s, by %s"
              .formatted(
                  CauseDescriptions.value(value),
                  times(one.times),
                  descriptions.operation(history.partner(one.last().index())),
                  sources,
                  likeliest);
      return descriptions.anomaly("taken-twice", because, one.completions, possible);
    }
    String because =
        "%s %s; it was added %s, by %s"
            .formatted(
                descriptions.shows(one.last(), one.item),
                Frequencies.timesAfterValue(one.times),
                sources,
                likeliest);
    return descriptions.anomaly("duplicate-element", because, one.completions, possible);
  }

  private static String times(int number) {
    return number == 1 ? "once" : number == 2 ? "twice" : number + " times";
  }
}
