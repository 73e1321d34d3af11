/**
 * The built-in fault kinds. Each is declared in the file of its family and listed in {@link
 * dev.ordeal.nemesis.internal.faults.FaultKinds}.
 */
@NullMarked
package dev.ordeal.nemesis.internal.faults;

import org.jspecify.annotations.NullMarked;
