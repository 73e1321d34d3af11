/** Recognises and inspects the code that users write: checkers, models and their states. */
@NullMarked
package dev.ordeal.checkers.internal.custom;

import org.jspecify.annotations.NullMarked;
