/** The machinery for defining, injecting and healing faults that all fault kinds share. */
@NullMarked
package dev.ordeal.nemesis.internal.injection;

import org.jspecify.annotations.NullMarked;
