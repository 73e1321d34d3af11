package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.harness.client.Client;
import java.util.List;

/**
 * One kind of action.
 *
 * @param role its place in its flow
 * @param rate how many actions begin per second, unless it is a step
 * @param isAdaptive whether the rate is only the maximum of a {@link Pace}
 */
public record ActionKind(
    Flows.Kind role, Client.Connector connector, double rate, boolean isAdaptive) {
  /** Returns the flows that some kinds form. */
  public static Flows flows(List<ActionKind> kinds) {
    return Flows.of(kinds.stream().map(ActionKind::role).toList());
  }

  /** Returns the function of its operations. */
  public String name() {
    return role.name();
  }

  /** Returns a copy with a fixed rate. */
  public ActionKind at(double perSecond) {
    return new ActionKind(role, connector, perSecond, false);
  }

  /** Returns a copy with other clients. */
  public ActionKind through(Client.Connector clients) {
    return new ActionKind(role, clients, rate, isAdaptive);
  }

  /** Returns a copy that is a step after another kind. */
  public ActionKind after(String kind) {
    return new ActionKind(role.following(kind), connector, rate, isAdaptive);
  }

  /** Returns a copy in which other writers have further ids. */
  public ActionKind withOtherRows(List<NamePattern> patterns) {
    return new ActionKind(role.withOtherRows(patterns), connector, rate, isAdaptive);
  }

  /** Returns a copy with a further trait. */
  public ActionKind with(Flows.Trait trait) {
    return new ActionKind(role.with(trait), connector, rate, isAdaptive);
  }
}
