package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the kinds of action of a workload relate. A <em>flow</em> is a tree of kinds, and is named
 * after its root, which creates an entity. The other kinds are steps on that entity. Steps that
 * follow the same kind compete: at most one of them may take effect.
 *
 * <p>The first observation of a run carries this declaration. A kind that it does not list is a
 * flow of its own.
 */
public record Flows(List<Kind> kinds) {
  /** The declaration of a workload whose actions are independent, and are never repeated. */
  public static final Flows NONE = new Flows(List.of());

  private static final String FLOWS = "flows";
  private static final String ACTION = "action";
  private static final String AFTER = "after";
  private static final String OTHER_ROWS = "other-rows";

  /** What the user has declared about a kind. */
  public enum Trait {
    IDEMPOTENT,
    GENERATES_ID,
    /** It removes the effects of the actions before it. */
    DELETES,
    /** Other writers may add and remove any rows in the observers of its flow. */
    OTHER_WRITERS;

    private String key() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * One kind of action.
   *
   * @param after the kind that it follows; empty for a root
   * @param otherRows the ids that other writers add or remove in the observers of its flow
   */
  public record Kind(String name, String after, Set<Trait> traits, List<NamePattern> otherRows) {
    /** Creates a kind without patterns of other writers. */
    public Kind(String name, String after, Set<Trait> traits) {
      this(name, after, traits, List.of());
    }

    /** Returns a root without traits. */
    public static Kind plain(String name) {
      return new Kind(name, "", Set.of());
    }

    /** Returns a copy that is a step after another kind. */
    public Kind following(String kind) {
      return new Kind(name, kind, traits, otherRows);
    }

    /** Returns a copy with a further trait. */
    public Kind with(Trait trait) {
      var more = EnumSet.of(trait);
      more.addAll(traits);
      return new Kind(name, after, more, otherRows);
    }

    /** Returns a copy in which other writers have further ids. */
    public Kind withOtherRows(List<NamePattern> more) {
      return new Kind(
          name, after, traits, Stream.concat(otherRows.stream(), more.stream()).toList());
    }

    /** Returns whether an id matches a pattern of other writers. */
    public boolean isOfOtherWriter(@Nullable Object id) {
      String text = String.valueOf(id).isBlank() ? RowKind.NO_ID : String.valueOf(id);
      return otherRows.stream().anyMatch(pattern -> pattern.matches(text));
    }

    /** Returns whether clients may repeat it. */
    public boolean isIdempotent() {
      return traits.contains(Trait.IDEMPOTENT);
    }

    /** Returns whether the server generates the id of its entity. */
    public boolean generatesId() {
      return traits.contains(Trait.GENERATES_ID);
    }

    /** Returns whether it deletes its entity. */
    public boolean deletes() {
      return traits.contains(Trait.DELETES);
    }

    /** Returns whether this kind begins a flow. */
    public boolean isRoot() {
      return after.isEmpty();
    }
  }

  /** Returns the flows of some kinds, of which each is listed after the one that it follows. */
  public static Flows of(List<Kind> kinds) {
    return kinds.stream().allMatch(one -> one.equals(Kind.plain(one.name)))
        ? NONE
        : new Flows(kinds);
  }

  /**
   * Returns the flows that an observer's invocation declares.
   *
   * @throws IllegalArgumentException if the declaration is malformed
   */
  public static Flows in(Op invocation) {
    if (!(invocation.value() instanceof Map<?, ?> input)) {
      return NONE;
    }
    var kinds = new ArrayList<Kind>();
    var names = new ArrayList<String>();
    for (Object item : ObservedIds.items(input.get(FLOWS))) {
      Map<?, ?> fields = item instanceof Map<?, ?> map ? map : Map.of();
      String after = fields.get(AFTER) instanceof String text ? text : "";
      if (!(fields.get(ACTION) instanceof String name)
          || names.contains(name)
          || !(after.isEmpty() || names.contains(after))) {
        throw new IllegalArgumentException(
            "flows must list each action once, after the one that it follows, but do not in "
                + invocation);
      }
      names.add(name);
      var traits = EnumSet.allOf(Trait.class);
      traits.removeIf(one -> !Boolean.TRUE.equals(fields.get(one.key())));
      var patterns =
          ObservedIds.items(fields.get(OTHER_ROWS)).stream()
              .map(text -> new NamePattern(String.valueOf(text)));
      kinds.add(new Kind(name, after, traits, patterns.toList()));
    }
    return new Flows(List.copyOf(kinds));
  }

  /** Returns a copy of an observer's invocation that declares these flows. */
  public Op declaredIn(Op invocation) {
    if (kinds.isEmpty() || !(invocation.value() instanceof Map<?, ?> input)) {
      return invocation;
    }
    var more = new LinkedHashMap<Object, Object>(input);
    more.put(FLOWS, kinds.stream().map(Flows::fields).toList());
    return invocation.withValue(more);
  }

  private static Map<String, Object> fields(Kind kind) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put(ACTION, kind.name);
    if (!kind.isRoot()) {
      fields.put(AFTER, kind.after);
    }
    kind.traits.stream().sorted().forEach(one -> fields.put(one.key(), true));
    if (!kind.otherRows.isEmpty()) {
      fields.put(OTHER_ROWS, kind.otherRows.stream().map(NamePattern::text).toList());
    }
    return fields;
  }

  /** Returns the kind with a name. */
  public Kind kind(String name) {
    for (Kind kind : kinds) {
      if (kind.name.equals(name)) {
        return kind;
      }
    }
    return Kind.plain(name);
  }

  /** Returns the root of a kind's flow. */
  public Kind root(String name) {
    Kind kind = kind(name);
    return kind.isRoot() ? kind : root(kind.after);
  }

  /** Returns the number of actions that precede a kind in its flow. */
  public int depth(String name) {
    return kind(name).isRoot() ? 0 : 1 + depth(kind(name).after);
  }

  /** Returns the competing steps that directly follow a kind. */
  public List<String> next(String name) {
    return kinds.stream().filter(one -> one.after.equals(name)).map(Kind::name).toList();
  }

  /** Returns a kind, and then all steps that can follow it, directly or not. */
  public List<String> from(String name) {
    return Stream.concat(Stream.of(name), next(name).stream().flatMap(one -> from(one).stream()))
        .toList();
  }

  /**
   * Returns the flow of an effect or a compensation among all observers; empty for an invariant.
   */
  public String flow(Declaration observer, Collection<Declaration> all) {
    var compensated =
        all.stream()
            .filter(one ->
                observer.rule() == Rule.COMPENSATION && one.name().equals(observer.subject()));
    return root(compensated.findFirst().orElse(observer).subject()).name();
  }

  /**
   * Returns whether a kind generates ids, and none of the observers matches them to the actions.
   */
  public boolean isCounted(String name, Collection<Declaration> all) {
    return kind(name).generatesId()
        && all.stream().noneMatch(one -> one.rule() == Rule.IDENTITY && one.subject().equals(name));
  }

  /** Returns the id in an attempt's response, as it is written, if its kind generates ids. */
  public Optional<Object> generatedId(Action.Attempt attempt) {
    return kind(attempt.kind()).generatesId() ? attempt.generatedId() : Optional.empty();
  }

  /** Returns whether a delete can follow a kind, directly or not. */
  public boolean isDeletable(String name) {
    return stepsAfter(name).map(this::kind).anyMatch(Kind::deletes);
  }

  /** An invariant has an empty subject, which no step follows. */
  private Stream<String> stepsAfter(String name) {
    return name.isEmpty() ? Stream.empty() : from(name).stream().skip(1);
  }

  /** Returns whether a step removes an effect. */
  public boolean removes(String step, Declaration effect) {
    return kind(step).deletes()
        && stepsAfter(effect.subject()).anyMatch(step::equals)
        && (effect.rule() == Rule.STATE || !effect.parameters().equals(Declaration.PERMANENT));
  }

  /**
   * Returns the delete of an entity that was acknowledged, or that is indeterminate and lost to no
   * competitor.
   */
  public Optional<Action> deletion(Entity entity) {
    for (Action step : entity.actions().values()) {
      if (kind(step.kind()).deletes()
          && (step.outcome() == Op.Type.OK || mayHaveWon(entity, step))) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }

  private boolean mayHaveWon(Entity entity, Action step) {
    return step.outcome() == Op.Type.INFO
        && next(kind(step.kind()).after).stream()
            .map(entity::outcome)
            .noneMatch(Optional.of(Op.Type.OK)::equals);
  }
}
