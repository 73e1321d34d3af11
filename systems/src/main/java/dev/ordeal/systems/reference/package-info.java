/**
 * Starts the lock, the hash ring and two-phase commit from a test. This is the only supported
 * package of its module. It runs in the test's JVM, and a node never loads it.
 */
@NullMarked
package dev.ordeal.systems.reference;

import org.jspecify.annotations.NullMarked;
