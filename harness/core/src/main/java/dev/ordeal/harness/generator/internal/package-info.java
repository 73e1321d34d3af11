/** The extension of a load beyond its time limit. */
@NullMarked
package dev.ordeal.harness.generator.internal;

import org.jspecify.annotations.NullMarked;
