/** What an import knows and assumes about a file. */
@NullMarked
package dev.ordeal.history.formats.internal;

import org.jspecify.annotations.NullMarked;
