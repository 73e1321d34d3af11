package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import dev.ordeal.results.Deadlines;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.run.internal.BrokenChecker;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Runs a checker with a time limit, and distinguishes a checker failure from a verdict. */
final class CheckerRunner {
  /**
   * The time after the deadline in which a checker may finish its verdict, besides a tenth of the
   * time limit.
   */
  private static final Duration GRACE = Duration.ofSeconds(3);

  @Option(
      names = "--within",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "The time limit for reading and checking, such as 90s or 5m (default: 1m for checking).")
  private @Nullable Duration limit;

  private long began;

  /** Reads a file, unless the time limit expires first. The checks get the remaining time. */
  <T> Optional<T> reading(Supplier<T> reader) {
    if (limit == null) {
      return Optional.of(reader.get());
    }
    began = System.nanoTime();
    var read = new FutureTask<T>(reader::get);
    Daemons.start("ordeal-reader", read);
    try {
      return Optional.of(read.get(limit.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) Objects.requireNonNull(failure.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (TimeoutException late) {
      return Optional.empty();
    }
  }

  /**
   * Returns the checker's verdict, or its partial verdict if the time limit expires.
   *
   * @throws BrokenChecker if the checker throws or returns null
   */
  Verdict by(Checker checker, History history) {
    Duration within = Objects.requireNonNullElse(limit, Deadlines.STANDARD);
    began = began == 0 ? System.nanoTime() : began;
    return by(
        checker,
        history,
        within,
        Duration.ofNanos(System.nanoTime() - began),
        GRACE.plus(within.dividedBy(10)));
  }

  /** Returns a checker whose calls share the time limit. */
  Checker limiting(Checker checker) {
    return new Checker() {
      @Override
      public Verdict check(History history) {
        return by(checker, history);
      }

      @Override
      public Vocabulary vocabulary() {
        return checker.vocabulary();
      }
    };
  }

  /** Returns what a checker returned, and throws if that is null. */
  static Verdict returned(@Nullable Verdict verdict) {
    return Objects.requireNonNull(verdict, "the checker returned null instead of a verdict");
  }

  /** Checks on a daemon thread, which is abandoned if the checker does not poll its deadline. */
  static Verdict by(
      Checker checker, History history, Duration within, Duration spent, Duration grace) {
    Duration left = within.compareTo(spent) > 0 ? within.minus(spent) : Duration.ZERO;
    Deadline deadline = Deadline.of(within, Deadlines.in(left)::isOver);
    var check = new FutureTask<Verdict>(() -> returned(deadline.judge(checker, history)));
    Daemons.start("ordeal-checker", check);
    try {
      return check.get(left.plus(grace).toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      return Verdict.unknown(
          Gap.Cause.CHECK_GAVE_UP,
          "the check gave up after "
              + deadline
              + ": check a shorter history, or allow more time with --within");
    } catch (ExecutionException broken) {
      throw new BrokenChecker(Objects.requireNonNullElse(broken.getCause(), broken));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Verdict.unknown(Gap.Cause.CHECK_GAVE_UP, "the check was interrupted: run it again");
    } finally {
      check.cancel(true);
    }
  }
}
