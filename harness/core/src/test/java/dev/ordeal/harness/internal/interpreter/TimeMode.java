package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.harness.cluster.VirtualTime;

/** The interpreter's two time modes, for tests that must pass in both. */
enum TimeMode {
  REAL {
    @Override
    Interpreter open(Setup setup, VirtualTime time) {
      return Interpreter.inRealTime(setup);
    }
  },
  VIRTUAL {
    @Override
    Interpreter open(Setup setup, VirtualTime time) {
      return Interpreter.inVirtualTime(setup, time);
    }
  };

  abstract Interpreter open(Setup setup, VirtualTime time);
}
