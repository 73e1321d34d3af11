package dev.ordeal.harness.internal.run.configure;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A log line that must never appear.
 *
 * @param pattern is searched for in each line
 * @param nodes the nodes or services whose logs must not have it; an empty list stands for all
 */
public record ForbiddenLine(Pattern pattern, List<String> nodes) {}
