/** A JUnit 5 extension that runs a Toxiproxy server in the test JVM, without a container. */
@NullMarked
package dev.ordeal.toxiproxy.junit;

import org.jspecify.annotations.NullMarked;
