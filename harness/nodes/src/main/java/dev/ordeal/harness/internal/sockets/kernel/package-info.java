/**
 * Makes the calls to the kernel that the JDK lacks. They run in a helper JVM, because the JDK would
 * warn about native access in the JVM of a user's test.
 */
@NullMarked
package dev.ordeal.harness.internal.sockets.kernel;

import org.jspecify.annotations.NullMarked;
