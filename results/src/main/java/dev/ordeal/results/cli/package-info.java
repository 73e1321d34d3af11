/**
 * The {@code ordeal} command line. Its commands list, show, report, index, serve, merge, recheck
 * and history work on stored runs; check and convert work on history files.
 */
@NullMarked
package dev.ordeal.results.cli;

import org.jspecify.annotations.NullMarked;
