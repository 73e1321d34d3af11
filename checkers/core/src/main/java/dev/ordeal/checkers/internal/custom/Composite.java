package dev.ordeal.checkers.internal.custom;

import java.util.Map;

/**
 * A checker that consists of others.
 *
 * @param <C> the type of checkers, on which this package must not depend
 */
public interface Composite<C> {
  /** Returns the parts by name. Each checks a history as it does within the whole. */
  Map<String, C> parts();
}
