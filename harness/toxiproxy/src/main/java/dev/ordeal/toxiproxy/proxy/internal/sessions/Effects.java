package dev.ordeal.toxiproxy.proxy.internal.sessions;

import dev.ordeal.toxiproxy.internal.model.Passed;

/** Receives what a demotion does to the requests of a session. */
public interface Effects {
  /** Counts a write that the server has rejected, or a check that is shown a replica's role. */
  void count();

  /** Records traffic that the demotion has left unchanged. */
  void passed(Passed traffic);
}
