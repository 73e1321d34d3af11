/**
 * The {@code ordeal} command-line tool. The commands {@code list}, {@code show}, {@code report},
 * {@code index}, {@code serve}, {@code merge}, {@code recheck} and {@code history} work on stored
 * runs. The commands {@code check} and {@code convert} work on history files.
 */
@NullMarked
package dev.ordeal.results.cli;

import org.jspecify.annotations.NullMarked;
