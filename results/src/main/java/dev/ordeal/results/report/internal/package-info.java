/** The texts and pages that report a run. */
@NullMarked
package dev.ordeal.results.report.internal;

import org.jspecify.annotations.NullMarked;
