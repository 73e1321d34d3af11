package dev.ordeal.results.run;

/**
 * A summary of a metric that nodes log repeatedly, such as the number of votes that a leader got.
 *
 * @param name the name in the log lines
 * @param whole the total against which the value is counted, such as {@code 5 nodes} in "3 of 5
 *     nodes"; empty if there is none
 * @param times the number of samples
 * @param least the minimum
 * @param mean the mean
 * @param greatest the maximum
 */
public record Figure(
    String name, String whole, long times, double least, double mean, double greatest) {}
