package dev.ordeal.systems.ring;

import dev.ordeal.harness.client.Client;
import dev.ordeal.systems.reference.ReferenceSystem;

/** The client of the hash ring, whose protocol all key-value stores of this module share. */
public final class RingClient {
  private RingClient() {}

  /** Returns a connector that opens clients to the store's nodes. */
  public static Client.Connector connector() {
    return ReferenceSystem.named("ring-atomic").client();
  }
}
