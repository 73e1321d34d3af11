package dev.ordeal.workloads;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Effect.Named;
import dev.ordeal.workloads.internal.actions.ActionConnector;
import dev.ordeal.workloads.internal.actions.Contents;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Collects the observers of {@link Actions} under unique names. */
final class Guarantees {
  private final Map<Declaration, ActionConnector.Source> all = new LinkedHashMap<>();

  private final Flows flows;

  /** The rows of a flow's entities, and what each must contain. */
  record Content(String flow, Observer rows, LongFunction<?> sent) implements Observer {
    @Override
    public Collection<?> observe(Node node) throws Exception {
      return rows.observe(node);
    }
  }

  Guarantees(Flows flows) {
    this.flows = flows;
  }

  /** Adds an effect and its compensations. */
  void add(Effect effect, String action) {
    String name = add(effect.source, effect.rule, action, effect.parameters);
    effect.compensations.forEach(one -> add(one, Rule.COMPENSATION, name, List.of()));
  }

  /** Adds an observer, and returns its name. */
  String add(Named source, Rule rule, String subject, List<Object> parameters) {
    String wanted = source.name().isBlank() ? defaultName(rule) : source.name();
    var taken = all.keySet().stream().map(Declaration::name).toList();
    String name = wanted;
    for (int number = 2; taken.contains(name); number++) {
      name = wanted + "-" + number;
    }
    ActionConnector.Source reader = source.observer()::observe;
    if (source.observer() instanceof Content content) {
      reader =
          new Contents(
              content.flow, reader, content.sent, flows.isCounted(content.flow, all.keySet()));
    }
    all.put(new Declaration(name, rule, subject, parameters), reader);
    return name;
  }

  private static String defaultName(Rule rule) {
    return switch (rule) {
      case ALWAYS, EVENTUALLY -> "invariant";
      case COMPENSATION -> "compensation";
      case IDENTITY -> "entities";
      case AGREEMENT -> "views";
      case CONTENT -> "content";
      case ORDER -> "events";
      case RECURRENCE -> "job";
      case EXACTLY_ONCE, AT_LEAST_ONCE, AT_MOST_ONCE, STATE -> "effect";
    };
  }

  /**
   * Returns the observers, and throws {@code IllegalStateException} if they cannot check the flows.
   */
  Map<Declaration, ActionConnector.Source> observers() {
    require(
        !all.isEmpty(), "the workload has nothing to check: add eventually(...) or always(...)");
    for (Flows.Kind kind : flows.kinds()) {
      String name = kind.name();
      require(
          !kind.deletes() || (!kind.isRoot() && flows.next(name).isEmpty()),
          name
              + " deletes its entity, so it must be the last step of a flow, as in"
              + " create.then(delete)");
      require(
          !kind.deletes() || all.keySet().stream().anyMatch(one -> flows.removes(name, one)),
          name
              + " has nothing to delete: declare an effect of an earlier action that is not"
              + " permanent()");
      require(
          !flows.isCounted(name, all.keySet())
              || (kind.otherRows().isEmpty() && !kind.traits().contains(Flows.Trait.OTHER_WRITERS)),
          "the entities of "
              + name
              + " cannot be told from those of other writers: add matchedBy(...)");
    }
    return all;
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalStateException(problem);
    }
  }
}
