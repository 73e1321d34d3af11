/** The clients of indeterminate operations in imported histories. */
@NullMarked
package dev.ordeal.history.internal.callers;

import org.jspecify.annotations.NullMarked;
