package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.checkers.internal.events.SilencedCall;
import java.util.Collection;
import java.util.List;

/** The capability to find and end the connections that faults have left silent or read-only. */
public interface LeftoverConnections {
  /** For a cluster without proxies. */
  LeftoverConnections NONE =
      new LeftoverConnections() {
        @Override
        public State state() {
          return new State(0, List.of());
        }

        @Override
        public void hangUp(Collection<Pending> calls) {}

        @Override
        public void reset(Collection<Pending> calls) {}

        @Override
        public void resetIdle() {}
      };

  /**
   * A silenced request whose connection or stream is still open.
   *
   * @param id the same in each {@link State}
   */
  record Pending(String id, SilencedCall call) {}

  /**
   * The leftovers at one moment.
   *
   * @param count the connections and streams, including idle ones
   */
  record State(int count, List<Pending> pending) {}

  State state();

  /** Ends the input of some clients. One that still reads then closes its connection. */
  void hangUp(Collection<Pending> calls);

  /** Resets the connections or streams of some requests. */
  void reset(Collection<Pending> calls);

  /** Resets those that have no pending request of a node. */
  void resetIdle();
}
