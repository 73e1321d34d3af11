/** Internal types that the harness also uses. */
@NullMarked
package dev.ordeal.results.internal.shared;

import org.jspecify.annotations.NullMarked;
