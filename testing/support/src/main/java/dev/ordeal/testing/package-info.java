/**
 * Support for Ordeal's own build. JUnit loads these extensions and listeners as services, so a test
 * needs only a tag to join an optional group.
 */
@NullMarked
package dev.ordeal.testing;

import org.jspecify.annotations.NullMarked;
