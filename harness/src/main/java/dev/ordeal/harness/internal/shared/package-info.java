/** Internal types that Ordeal's other modules may use. They are not part of the public API. */
@NullMarked
package dev.ordeal.harness.internal.shared;

import org.jspecify.annotations.NullMarked;
