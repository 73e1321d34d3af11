/** The recorded facts about a list of experiments. */
@NullMarked
package dev.ordeal.checkers.internal.experiments;

import org.jspecify.annotations.NullMarked;
