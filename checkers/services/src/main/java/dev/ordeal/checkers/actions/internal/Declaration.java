package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of an observer. Each invocation of the observer carries it, so that the checker needs
 * nothing but the history.
 *
 * @param subject the action of an effect, or the effect of a compensation; empty for an invariant
 * @param parameters the values that the {@link Rule} describes; empty for most rules
 */
public record Declaration(String name, Rule rule, String subject, List<Object> parameters) {
  /** The parameters of a plain effect that a delete does not remove. */
  public static final List<Object> PERMANENT = List.of("permanent");

  private static final String RULE = "rule";
  private static final String SUBJECT = "of";
  private static final String QUIET = "quiet-ms";
  private static final String PARAMETERS = "with";

  /** Creates a declaration without parameters. */
  public Declaration(String name, Rule rule, String subject) {
    this(name, rule, subject, List.of());
  }

  /** Returns the declaration in an observer's invocation, or empty if it is malformed. */
  public static Optional<Declaration> in(Op invocation) {
    if (!(invocation.value() instanceof Map<?, ?> input)) {
      return Optional.empty();
    }
    String name = invocation.f().substring(Observers.PREFIX.length());
    String subject = input.get(SUBJECT) instanceof String text ? text : "";
    var parameters =
        ObservedIds.items(input.get(PARAMETERS)).stream().map(ObservedIds::normalized).toList();
    return Stream.of(Rule.values())
        .filter(rule -> rule.key().equals(input.get(RULE)))
        .filter(rule -> rule.isInvariant() == subject.isEmpty())
        .filter(rule -> !parameters.isEmpty() || (rule != Rule.STATE && rule != Rule.RECURRENCE))
        .findFirst()
        .map(rule -> new Declaration(name, rule, subject, parameters));
  }

  /** Returns the quiet period that an observer's invocation requires, or zero. */
  public static Duration quietPeriodIn(Op invocation) {
    return invocation.value() instanceof Map<?, ?> input
            && input.get(QUIET) instanceof Number millis
        ? Duration.ofMillis(millis.longValue())
        : Duration.ZERO;
  }

  /** Declarations are the keys of hot maps, and their names differ. */
  @Override
  public int hashCode() {
    return name.hashCode();
  }

  /** Returns the function of the observer's operations. */
  public String f() {
    return Observers.PREFIX + name;
  }

  /** Returns an invocation of the observer. */
  public Op invocation() {
    return invocation(Duration.ZERO);
  }

  /** Returns an invocation that also states the required quiet period, unless that is zero. */
  public Op invocation(Duration quietPeriod) {
    var input = new LinkedHashMap<String, Object>();
    input.put(RULE, rule.key());
    if (!subject.isEmpty()) {
      input.put(SUBJECT, subject);
    }
    if (!parameters.isEmpty()) {
      input.put(PARAMETERS, parameters);
    }
    if (!quietPeriod.isZero()) {
      input.put(QUIET, quietPeriod.toMillis());
    }
    return Op.invoke(f(), input);
  }

  /** Returns the index of a state or an event among the parameters, or -1. */
  public int rank(@Nullable Object value) {
    return parameters.indexOf(ObservedIds.normalized(value));
  }

  /** Returns how many rows of a result count as an occurrence. */
  public int size(Op result) {
    return (int) ObservedIds.items(result.value()).stream().filter(this::counts).count();
  }

  /** Returns whether a row counts as an occurrence, which one of another state does not. */
  boolean counts(@Nullable Object row) {
    return rule != Rule.STATE || rank(ObservedRows.cell(row, 1)) >= 0;
  }

  /** Returns the period of a recurring job, in nanoseconds. */
  public long period() {
    return Duration.ofMillis(parameters.get(0) instanceof Long millis ? millis : 0).toNanos();
  }

  /** Returns the items of a result that violate an invariant. */
  public List<?> offences(Op result) {
    return switch (rule) {
      case AGREEMENT -> Views.differences(result);
      case ORDER -> new EventOrder(this, result).inversions();
      case RECURRENCE -> JobRuns.overlaps(result);
      case CONTENT ->
          ObservedIds.items(result.value()).stream().filter(List.class::isInstance).toList();
      default -> ObservedIds.items(result.value()).stream().map(SentBy::item).toList();
    };
  }

  /** Returns the cause and the fix for an observer that has never succeeded. */
  public String neverSucceeded(String error) {
    return "the observer %s never succeeded: %s. Remove that cause; an observer must also work"
            .formatted(name, error.replaceAll("[.\\s]+$", ""))
        + " before the first action";
  }

  /** Returns the cause and the fix for an invariant that the initial state violates. */
  public String violatedInitially(String items) {
    return "the invariant %s was already violated before the first action, by %s. Reset the data,"
            .formatted(name, items)
        + " or restrict the invariant to the data of this run";
  }
}
