package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A random run of one flow: what the clients saw, and the final data of the server. It is a correct
 * execution, of which some facts are then changed at random.
 */
final class RandomFlow {
  enum Ids {
    CHOSEN,
    MATCHED,
    COUNTED
  }

  /** Each kind, and the one that it follows. */
  static final Map<String, String> AFTER =
      Map.of("book", "", "pay", "book", "cancel", "book", "ship", "pay", "refund", "pay");

  static final List<String> KINDS = List.of("book", "pay", "ship", "refund", "cancel");

  /** What the clients saw of one entity: the outcomes of each action's attempts. */
  record Requests(long token, Map<String, List<Type>> attempts, Optional<Long> knownId) {}

  /** The server's data on one id. */
  static final class Row {
    final Map<Declaration, Integer> counts = new HashMap<>();
    Optional<Long> owner = Optional.empty();
    Optional<String> state = Optional.empty();
  }

  final Ids ids;
  final boolean hasStates;
  final List<Declaration> effects = new ArrayList<>();
  final List<Requests> requests = new ArrayList<>();
  final Map<Long, Row> rows = new LinkedHashMap<>();
  private final SplittableRandom random;
  private long sequence = 100;

  RandomFlow(long seed) {
    random = new SplittableRandom(seed);
    ids = pick(List.of(Ids.values()));
    hasStates = random.nextBoolean();
    for (String kind : KINDS) {
      for (int i = kind.equals("book") ? -1 : 0, end = random.nextInt(3); i < end; i++) {
        Rule rule = pick(List.of(Rule.EXACTLY_ONCE, Rule.AT_LEAST_ONCE, Rule.AT_MOST_ONCE));
        effects.add(new Declaration(kind + i, rule, kind));
        if (random.nextInt(4) == 0) {
          effects.add(new Declaration("undo-" + kind + i, Rule.COMPENSATION, kind + i));
        }
      }
    }
    // These make every observer see something, so that it is trusted.
    for (String last :
        List.of("book", "pay", "ship", "ship", "refund", "refund", "cancel", "cancel")) {
      addSample(last);
    }
    int samples = rows.size();
    for (int i = random.nextInt(3); i >= 0; i--) {
      addEntity();
    }
    while (random.nextInt(5) < 2) {
      change(List.copyOf(rows.values()).subList(samples, rows.size()));
    }
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  static List<String> path(String last) {
    return last.isEmpty()
        ? List.of()
        : Stream.concat(path(AFTER.get(last)).stream(), Stream.of(last)).toList();
  }

  private void addSample(String last) {
    long token = 5_000L + requests.size();
    var attempts = new LinkedHashMap<String, List<Type>>();
    path(last).forEach(kind -> attempts.put(kind, List.of(Type.OK, Type.OK)));
    if (!last.equals("book")) {
      attempts.put(last.equals("cancel") ? "pay" : "cancel", List.of(Type.FAIL));
    }
    if (last.equals("ship")) {
      attempts.put("refund", List.of(Type.FAIL));
    }
    requests.add(new Requests(token, attempts, Optional.of(store(token, last, true))));
  }

  private void addEntity() {
    long token = 5_000L + requests.size();
    var attempts = new LinkedHashMap<String, List<Type>>();
    String last = "";
    boolean hasId = ids == Ids.CHOSEN || random.nextInt(10) > 0;
    for (String kind : KINDS) {
      String after = AFTER.get(kind);
      boolean isPossible = hasId && attempts.getOrDefault(after, List.of()).contains(Type.OK);
      if (after.isEmpty() || (isPossible && random.nextInt(4) > 0)) {
        boolean takesEffect = last.equals(after) && random.nextInt(3) > 0;
        last = takesEffect ? kind : last;
        attempts.put(kind, outcomes(takesEffect != (random.nextInt(15) == 0)));
      }
    }
    long id = store(token, last, false);
    boolean isKnown = ids == Ids.CHOSEN || (hasId && attempts.get("book").contains(Type.OK));
    requests.add(new Requests(token, attempts, isKnown ? Optional.of(id) : Optional.empty()));
  }

  private List<Type> outcomes(boolean tookEffect) {
    var outcomes = new ArrayList<Type>();
    outcomes.add(random.nextInt(5) < 2 ? Type.INFO : tookEffect ? Type.OK : Type.FAIL);
    if (random.nextBoolean()) {
      outcomes.add(random.nextInt(2), pick(List.of(Type.FAIL, Type.INFO, outcomes.get(0))));
    }
    return outcomes;
  }

  private long store(long token, String last, boolean isSample) {
    var row = new Row();
    row.state = Optional.of(last).filter(kind -> !kind.isEmpty());
    row.owner = row.state.map(any -> token);
    for (Declaration effect : effects) {
      if (effect.rule() == Rule.COMPENSATION) {
        int undone = isSample ? 1 : random.nextInt(2);
        row.counts.put(effect, undone);
        effects.stream()
            .filter(one -> one.name().equals(effect.subject()))
            .forEach(one -> row.counts.merge(one, undone, Integer::sum));
      } else {
        int spread = isSample ? 0 : random.nextInt(2);
        int count =
            effect.rule() == Rule.AT_LEAST_ONCE
                ? 1 + spread
                : effect.rule() == Rule.AT_MOST_ONCE ? 1 - spread : 1;
        row.counts.put(effect, path(last).contains(effect.subject()) ? count : 0);
      }
    }
    long id = ids == Ids.CHOSEN ? token : sequence++;
    rows.put(id, row);
    return id;
  }

  private void change(List<Row> changeable) {
    Row row = pick(changeable);
    switch (random.nextInt(5)) {
      case 0 -> row.state = Optional.of(pick(KINDS)).filter(any -> random.nextInt(5) > 0);
      case 1 -> row.owner = Optional.empty();
      case 2 -> store(requests.get(requests.size() - 1).token, "book", false);
      default ->
          row.counts.merge(
              pick(effects), random.nextInt(-1, 2), (old, step) -> Math.max(0, old + step));
    }
  }

  /** Returns the history, in which the data does not change after the final heal. */
  Script script() {
    var kinds =
        KINDS.stream()
            .map(kind ->
                Flows.Kind.plain(kind).following(AFTER.get(kind)).with(Flows.Trait.IDEMPOTENT))
            .map(kind ->
                kind.isRoot() && ids != Ids.CHOSEN ? kind.with(Flows.Trait.GENERATES_ID) : kind);
    var flows = new Flows(kinds.toList());
    var script = new Script().afterKill().declaring(flows);
    int millis = 200;
    for (Requests entity : requests) {
      for (var action : entity.attempts.entrySet()) {
        boolean isRoot = action.getKey().equals("book");
        for (Type outcome : action.getValue()) {
          Op invocation =
              Op.invoke(action.getKey(), isRoot ? entity.token : entity.knownId.orElseThrow());
          script.attempt(millis, invocation, outcome, entity.knownId.orElse(null));
          millis += 2;
        }
      }
    }
    for (Declaration effect : effects) {
      observe(
          script, effect, (id, row) -> Collections.nCopies(row.counts.get(effect), id).stream());
    }
    if (ids == Ids.MATCHED) {
      observe(
          script,
          new Declaration("owners", Rule.IDENTITY, "book"),
          (id, row) -> row.owner.stream().map(token -> List.of(id, "c" + token)));
    }
    for (String kind : hasStates ? KINDS : List.<String>of()) {
      var states = new Declaration(kind, Rule.STATE, kind, List.copyOf(flows.from(kind)));
      observe(script, states, (id, row) -> row.state.stream().map(state -> List.of(id, state)));
    }
    return script;
  }

  private void observe(
      Script script, Declaration observer, BiFunction<Long, Row, Stream<?>> items) {
    List<?> result =
        rows.entrySet().stream().flatMap(row -> items.apply(row.getKey(), row.getValue())).toList();
    script.observer(observer, List.of(), round -> result);
  }
}
