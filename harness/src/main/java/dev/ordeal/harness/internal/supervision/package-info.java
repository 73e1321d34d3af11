/** The interface between a trial and the node lifecycle of any backend. */
@NullMarked
package dev.ordeal.harness.internal.supervision;

import org.jspecify.annotations.NullMarked;
