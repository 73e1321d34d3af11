/**
 * The lexical parts of plan text: tokens, quoting and durations. Whole plans are parsed and printed
 * in {@code dev.ordeal.nemesis}.
 */
@NullMarked
package dev.ordeal.nemesis.internal.text;

import org.jspecify.annotations.NullMarked;
