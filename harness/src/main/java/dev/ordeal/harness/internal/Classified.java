package dev.ordeal.harness.internal;

import dev.ordeal.history.FailureCause;

/** An exception that knows why its request did not succeed, and whose message needs no prefix. */
public interface Classified {
  FailureCause failureCause();
}
