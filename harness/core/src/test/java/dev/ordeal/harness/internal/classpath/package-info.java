/** Tests of how the class path of a Java node is built. */
@NullMarked
package dev.ordeal.harness.internal.classpath;

import org.jspecify.annotations.NullMarked;
