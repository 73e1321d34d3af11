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
   * The seeds of {@code Seeds.configured()}: a count, or a list such as {@code 1-20,77}. Default:
   * {@code ordeal.seed}, or else 1 to 20.
   */
  SEEDS,
  /**
   * The seed at which a count of seeds begins. A number that changes with each build tests fresh
   * seeds. Default: 1.
   */
  SEEDS_FIRST,
  /**
   * This machine's share of the seeds, of an exploration, or else of {@code allExperiments()}:
   * {@code 3/8} runs every eighth seed, starting with the third. Default: all.
   */
  SHARD,
  /**
   * The only experiments to run, by a name in which {@code *} stands for any text. Shards split
   * only a name with {@code *}. Default: all.
   */
  EXPERIMENT,
  /**
   * With {@code true}, a list of experiments ends at its first failure. Default: each trial's own.
   */
  FAIL_FAST,
  /**
   * With {@code true}, only the quick list of experiments runs, and with {@code false}, the whole
   * list. Default: each trial's own.
   */
  QUICK,
  /** The number of copies of a stack that run experiments at once. Default: each trial's own. */
  COPIES,
  /**
   * Replaces the {@code time} of every trial, as in {@code 90s} or {@code 5min}. Default: each
   * trial's own.
   */
  TIME,
  /** Replaces the {@code recovery} time of every trial. Default: each trial's own. */
  RECOVERY,
  /**
   * The text of a plan that replaces the plan of every trial, or {@code @FILE} to read it from a
   * file. Default: each trial's own.
   */
  PLAN,
  /**
   * The one run that an exploration repeats, copied from a {@code reproduce:} line. Default: a
   * search.
   */
  SCENARIO,
  /**
   * A stored run, such as {@code latest}, that its trial checks again with the workload's checker.
   * The system is not started. Default: none.
   */
  RECHECK,
  /**
   * Comma-separated finding codes to waive in every trial, for findings that depend on the machine.
   * Default: none.
   */
  WAIVE,
  /** The number of the one invocation of a parameterized or repeated test to run. Default: all. */
  INVOCATION,
  /**
   * The service or node whose JVMs accept a debugger. The run is paused at a breakpoint, and uses
   * one copy of the stack. Default: none.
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
   * The part of a {@code reproduce:} command before the test's {@code Class#method}. Default: a
   * command for the detected build tool.
   */
  AGAIN,
  /**
   * With {@code required}, tests with {@code @RequiresContainers} fail without a container engine;
   * {@code off} always skips them. Also read from {@code junit-platform.properties}. Default:
   * {@code auto}, which skips them without an engine.
   */
  CONTAINERS,
  /**
   * {@code false} selects indirect mode, as if this machine could not reach the containers' own
   * addresses. Default: detected.
   */
  CONTAINERS_DIRECT,
  /**
   * An image with {@code bash} and {@code iptables}, for the sidecars of {@code packets()}.
   * Default: built on first use.
   */
  PACKETS_IMAGE,
  /**
   * With {@code true}, {@code packets()} puts processes into a user namespace even for root.
   * Default: only without root.
   */
  PACKETS_USERNS,
  /**
   * With {@code required}, tests with {@code @RequiresFaketime} fail without libfaketime. Also read
   * from {@code junit-platform.properties}. Default: they are skipped.
   */
  CLOCKS,
  /** The path of {@code libfaketimeMT.so.1}. Default: searched for in the usual directories. */
  FAKETIME,
  /**
   * The directory in whose folder {@code ordeal} the class data sharing archives of nodes are kept.
   * Default: {@code ~/.cache}.
   */
  CACHE,

  /**
   * With {@code full}, the test's JVM keeps its optimizing compiler for all code. Default: during a
   * list of experiments on real nodes, methods of the JDK and of Ordeal that become hot get only
   * HotSpot's quick compiler, for the life of the JVM.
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
