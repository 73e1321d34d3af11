/**
 * Support for Ordeal's own build. JUnit loads {@link dev.ordeal.testing.GroupCondition} and {@link
 * dev.ordeal.testing.SkipRecorder} as services, so a test needs only a tag to join a group.
 */
@NullMarked
package dev.ordeal.testing;

import org.jspecify.annotations.NullMarked;
