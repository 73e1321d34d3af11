/**
 * The built-in fault kinds. Each is declared in a class with related faults, such as {@code
 * DiskFaults}, and is listed in {@link dev.ordeal.nemesis.internal.faults.FaultKinds}.
 */
@NullMarked
package dev.ordeal.nemesis.internal.faults;

import org.jspecify.annotations.NullMarked;
