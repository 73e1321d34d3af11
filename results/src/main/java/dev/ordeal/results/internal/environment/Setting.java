package dev.ordeal.results.internal.environment;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ordeal's settings. Each is a system property and an environment variable. The manual's table of
 * settings is generated from the comments of these constants.
 */
public enum Setting {
  /**
   * The seed of every trial that does not call {@code seed}. Default: a random one, which is
   * printed and stored.
   */
  SEED,
  /**
   * The seeds with which {@code Seeds.configured()} repeats a trial: a count such as {@code 50}, or
   * a list such as {@code 1-20,77}. Default: {@code ordeal.seed}, or else 1 to 20.
   */
  SEEDS,
  /**
   * The first seed, if {@code ordeal.seeds} is a count. With 100 and a count of 20, the seeds are
   * 100 to 119. Default: 1.
   */
  SEEDS_FIRST,
  /**
   * Splits the seeds or the experiments among CI machines. Give the third of eight machines {@code
   * 3/8}: it then runs every eighth seed, starting with the third. Default: this machine runs
   * everything.
   */
  SHARD,
  /**
   * Runs only the experiments with this name, such as {@code db: kill}. A {@code *} in the name
   * stands for any text. Default: all experiments.
   */
  EXPERIMENT,
  /**
   * With {@code true}, a list of experiments ends at its first failure. Default: each trial's own.
   */
  FAIL_FAST,
  /**
   * With {@code true}, only the most important experiments run (the quick list). With {@code
   * false}, all of them run. Default: each trial's own.
   */
  QUICK,
  /**
   * How many copies of the stack Ordeal starts, to run experiments in parallel. Default: each
   * trial's own.
   */
  COPIES,
  /**
   * Overrides {@code Trial.time} in every trial, with a value such as {@code 90s} or {@code 5min}.
   * Default: each trial's own.
   */
  TIME,
  /**
   * Overrides {@code Trial.recovery} in every trial: how long the system may take to work again
   * after the faults. Default: each trial's own.
   */
  RECOVERY,
  /**
   * The text of a plan that replaces the plan of every trial, or {@code @FILE} to read it from a
   * file. Default: each trial's own.
   */
  PLAN,
  /**
   * Makes an exploration repeat one failing run instead of searching for one. Copy the value from
   * the {@code reproduce:} line of that failure. Default: the exploration searches.
   */
  SCENARIO,
  /**
   * Names a stored run, such as {@code latest}. The trial then does not start the system, but runs
   * its checker on the history of that run. Default: none.
   */
  RECHECK,
  /**
   * Comma-separated finding codes to waive in every trial, for findings that depend on the machine.
   * Default: none.
   */
  WAIVE,
  /**
   * Runs only one invocation of a parameterized or repeated JUnit test: {@code 2} selects the
   * second. Default: all.
   */
  INVOCATION,
  /**
   * The name of a Java service or node, such as {@code app}, to which you want to attach a
   * debugger. The run pauses while a thread is at a breakpoint, and uses only one copy of the
   * stack. Default: none.
   */
  DEBUG,

  /**
   * Comma-separated SSH hosts on which every {@code ProcessBackend} and every stack of processes
   * runs. They replace the hosts that a trial names. Default: each trial's own, or this machine.
   */
  HOSTS,
  /**
   * The OpenSSH configuration file for all hosts, as for {@code ssh -F}. Default: each trial's own,
   * or {@code ~/.ssh/config}.
   */
  HOSTS_CONFIG,

  /** The directory in which runs are stored. Default: {@code results/runs}. */
  RESULTS,
  /**
   * How the {@code reproduce:} command in a verdict begins, such as {@code ./mvnw test -Dtest=}.
   * Ordeal appends the test's {@code Class#method} and its settings. Default: a Maven or Gradle
   * command, whichever runs the test.
   */
  AGAIN,
  /**
   * With {@code required}, tests with {@code @RequiresContainers} fail without a container engine;
   * {@code off} always skips them. Also read from {@code junit-platform.properties}. Default:
   * {@code auto}, which skips them without an engine.
   */
  CONTAINERS,
  /**
   * With {@code false}, Ordeal reaches all containers through one published port (indirect mode),
   * and not at their own IP addresses. Default: indirect only if those addresses are unreachable.
   */
  CONTAINERS_DIRECT,
  /**
   * The image of the helper containers that filter packets for a backend with {@code packets()}. It
   * must have {@code bash} and {@code iptables}. Default: an image that Ordeal builds on first use.
   */
  PACKETS_IMAGE,
  /**
   * With {@code true}, a process backend with {@code packets()} runs its nodes in a Linux user
   * namespace even if the test runs as root. Default: a user namespace only without root.
   */
  PACKETS_USERNS,
  /**
   * With {@code required}, tests with {@code @RequiresFaketime} fail without libfaketime. Also read
   * from {@code junit-platform.properties}. Default: they are skipped.
   */
  CLOCKS,
  /**
   * The path of {@code libfaketimeMT.so.1}, the library that skews the clocks of nodes. Default:
   * searched for in the usual directories.
   */
  FAKETIME,
  /**
   * Where Ordeal keeps files that later runs reuse, such as those that make Java nodes start
   * faster. It uses the subdirectory {@code ordeal} of this directory. Default: {@code ~/.cache}.
   */
  CACHE,

  /**
   * With {@code full}, Ordeal leaves the JIT compiler of the test's JVM alone. Set it if that JVM
   * later runs tests whose speed matters. Default: while experiments run on real nodes, Ordeal
   * saves CPU time by turning off the optimizing compiler (C2) for most of the JDK's code and its
   * own.
   */
  JIT;

  /** Returns the name of the system property, such as {@code ordeal.seeds.first}. */
  public String property() {
    return "ordeal." + name().toLowerCase(Locale.ROOT).replace('_', '.');
  }

  /** Returns the system property, or else the environment variable; empty if both are blank. */
  public Optional<String> find() {
    return find(property());
  }

  /** Returns a system property, or else its environment variable; empty if both are blank. */
  public static Optional<String> find(String property) {
    return verbatim(property).map(String::strip);
  }

  /**
   * Like {@link #find()}, but keeps surrounding spaces, which matter in the prefix of a command.
   */
  public Optional<String> findVerbatim() {
    return verbatim(property());
  }

  private static Optional<String> verbatim(String property) {
    return first(System.getProperty(property), System.getenv(variable(property)));
  }

  /** Returns the environment variable for a property, such as {@code ORDEAL_SEED}. */
  public static String variable(String property) {
    return property.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  /** Returns the first text that is not blank. */
  public static Optional<String> first(@Nullable String... texts) {
    return Stream.of(texts).flatMap(Stream::ofNullable).filter(text -> !text.isBlank()).findFirst();
  }
}
