/**
 * Tests that inject failures into the harness itself, and check that each has the right outcome and
 * leaks no resources.
 */
@NullMarked
package dev.ordeal.harness.failures;

import org.jspecify.annotations.NullMarked;
