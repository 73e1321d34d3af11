package dev.ordeal.workloads.internal.actions;

import dev.ordeal.harness.client.Client;

/**
 * One kind of action.
 *
 * @param rate how many actions begin per second
 */
public record ActionKind(String name, Client.Connector connector, double rate) {
  /** Returns a copy with another rate. */
  public ActionKind at(double perSecond) {
    return new ActionKind(name, connector, perSecond);
  }
}
