/**
 * Example systems under test. They are grouped into families that solve the same problem, such as
 * locking or leader election. Each family has naive or buggy variants, and at least one correct
 * variant.
 */
@NullMarked
package dev.ordeal.systems;

import org.jspecify.annotations.NullMarked;
