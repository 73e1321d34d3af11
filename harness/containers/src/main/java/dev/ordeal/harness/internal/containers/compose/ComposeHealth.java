package dev.ordeal.harness.internal.containers.compose;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.containers.nodes.HealthCheck;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The health check of a Compose service. Each field that the file omits, or sets to zero, comes
 * from the image's {@code HEALTHCHECK}, or else is Docker's default.
 *
 * @param check the service's {@code healthcheck}
 * @param waits the entries of {@code depends_on} that wait until the service is healthy
 */
record ComposeHealth(Setting check, List<Setting> waits) {
  private static final Duration DEFAULT_TIME = Duration.ofSeconds(30);
  private static final long DEFAULT_RETRIES = 3;

  /** Docker ignores the {@code SHELL} of the image here. */
  private static final List<String> SHELL = List.of("/bin/sh", "-c");

  /** A file may give a huge number of retries to mean no limit. */
  private static final Duration LONGEST_START = Duration.ofHours(1);

  private static final Pattern TIME = Pattern.compile("([\\d.]+)([^\\d.]+)");

  static ComposeHealth of(Setting project, Setting service) {
    return new ComposeHealth(
        service.get("healthcheck"),
        project.get("services").values().stream()
            .filter(other -> ComposeKeys.replicas(other) > 0)
            .map(other -> other.get("depends_on").get(service.key()))
            .filter(wait -> wait.get("condition").is("service_healthy"))
            .toList());
  }

  private List<String> ownTest() {
    return check.get("disable").is("true") ? List.of("NONE") : check.get("test").texts();
  }

  private static boolean isCommand(List<String> test) {
    return test.size() > 1 && !test.get(0).equals("NONE");
  }

  /** Returns whether the file itself has a command. */
  boolean isDeclared() {
    return isCommand(ownTest());
  }

  /** Returns whether the file replaces or disables the command of the image. */
  boolean overridesImage() {
    return !ownTest().isEmpty();
  }

  /**
   * Returns a service that is ready only when its check passes. As in Compose, a check of the image
   * for which no service waits may fail.
   *
   * @param config returns the configuration of the image
   * @throws SetupFailure if a service requires a check that does not exist
   */
  ServiceSpec appliedTo(ServiceSpec spec, Supplier<Setting> config) {
    if (!isDeclared() && waits.isEmpty()) {
      return spec;
    }
    Setting inherited = config.get().get("Healthcheck");
    var test = overridesImage() ? ownTest() : verbatim(inherited.get("Test"));
    if (!isCommand(test)) {
      waits.forEach(ComposeHealth::requireOptional);
      return spec;
    }
    var command = new ArrayList<>(test.subList(1, test.size()));
    if (test.get(0).equals("CMD-SHELL")) {
      command.addAll(0, SHELL);
    }
    var timeout = time("timeout", inherited.get("Timeout")).orElse(DEFAULT_TIME);
    var runner = ((ContainerRunner) spec.runner()).with(new HealthCheck(command, timeout));
    return withTimeToStart(spec.with(runner), inherited, timeout);
  }

  private static void requireOptional(Setting wait) {
    if (!wait.get("required").is("false")) {
      throw new SetupFailure(
          ("%s has the condition service_healthy, but %s has no health check, or a disabled one:"
                  + " give it a healthcheck with a test, or use service_started")
              .formatted(wait.path(), wait.key()));
    }
  }

  /** Extends the default start timeout to the longest time that Compose would wait. */
  private ServiceSpec withTimeToStart(ServiceSpec spec, Setting inherited, Duration timeout) {
    long retries =
        positive(check.get("retries"))
            .or(() -> positive(inherited.get("Retries")))
            .orElse(DEFAULT_RETRIES);
    Duration longest =
        time("interval", inherited.get("Interval"))
            .orElse(DEFAULT_TIME)
            .plus(timeout)
            .multipliedBy(retries)
            .plus(time("start_period", inherited.get("StartPeriod")).orElse(Duration.ZERO));
    return ContainerRunner.withTimeToStart(spec, Collections.min(List.of(longest, LONGEST_START)));
  }

  /** Unlike Compose, an image does not double its dollar signs. */
  private static List<String> verbatim(Setting words) {
    return words.items().stream().map(word -> word.value().getAsString()).toList();
  }

  private static Optional<Long> positive(Setting number) {
    return number.text().map(Long::parseLong).filter(value -> value > 0);
  }

  private Optional<Duration> time(String key, Setting inheritedNanos) {
    return check
        .get(key)
        .text()
        .map(text ->
            TIME.matcher(text)
                .results()
                .mapToLong(part -> nanos(part.group(1), part.group(2)))
                .sum())
        .filter(nanos -> nanos > 0)
        .or(() -> positive(inheritedNanos))
        .map(Duration::ofNanos);
  }

  /** Converts one part of a time as Go prints it, such as {@code 1m30.5s}. */
  private static long nanos(String number, String symbol) {
    TimeUnit unit =
        switch (symbol) {
          case "h" -> TimeUnit.HOURS;
          case "m" -> TimeUnit.MINUTES;
          case "s" -> TimeUnit.SECONDS;
          case "ms" -> TimeUnit.MILLISECONDS;
          case "ns" -> TimeUnit.NANOSECONDS;
          default -> TimeUnit.MICROSECONDS;
        };
    return Math.round(Double.parseDouble(number) * unit.toNanos(1));
  }
}
