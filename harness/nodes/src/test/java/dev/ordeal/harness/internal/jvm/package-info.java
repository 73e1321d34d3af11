/** Tests of the faults that are injected into a JVM from outside. */
@NullMarked
package dev.ordeal.harness.internal.jvm;

import org.jspecify.annotations.NullMarked;
