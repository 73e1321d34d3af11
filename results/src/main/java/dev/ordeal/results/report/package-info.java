/** Renders a run as a one-screen verdict text and as a self-contained HTML report. */
@NullMarked
package dev.ordeal.results.report;

import org.jspecify.annotations.NullMarked;
