/**
 * Example systems under test. Each family has naive, buggy variants and at least one correct
 * variant.
 */
@NullMarked
package dev.ordeal.systems;

import org.jspecify.annotations.NullMarked;
