package dev.ordeal.checkers.linearizable.internal.problem;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.history.internal.Notation;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Formats operations as text for the messages of the linearizability checker. */
public final class Phrases {
  private final Problem problem;
  private final LongFunction<String> clock;

  public Phrases(Problem problem) {
    // The times of a file may be those of a logical clock, which would all print as zero.
    this(problem, time -> time < 1_000_000 ? Notation.seconds(time) : Notation.moment(time));
  }

  private Phrases(Problem problem, LongFunction<String> clock) {
    this.problem = problem;
    this.clock = clock;
  }

  /**
   * Returns a formatter that prints times precisely enough to distinguish those of the given
   * operations.
   */
  public Phrases apart(int... operations) {
    return new Phrases(problem, Notation.apart(problem.times(IntStream.of(operations))));
  }

  /**
   * Returns the rule that an operation violates when it runs after {@code before}, or {@code
   * otherwise} if there is none.
   */
  public <S> Illegal<S> rule(Model<S> model, int[] before, int operation, Illegal<S> otherwise) {
    S state = model.initial();
    for (int earlier : before) {
      if (!(model.step(state, problem.call(earlier)) instanceof To<S> to)) {
        return otherwise;
      }
      state = to.state();
    }
    return model.step(state, problem.call(operation)) instanceof Illegal<S> rule ? rule : otherwise;
  }

  /**
   * Returns a message that states the violated rule and names the operation that completes at the
   * given history position.
   */
  public String unexplained(Illegal<?> rule, int completion) {
    var history = problem.history();
    return "%s; no order of the operations explains p%d's %s at %s"
        .formatted(
            rule.because(),
            history.process(completion),
            history.f(completion),
            clock.apply(history.time(completion)));
  }

  /** The process of an operation. */
  public String process(int operation) {
    return "p" + problem.history().process(problem.invocation(operation));
  }

  /** An operation and when it ran. */
  public String operation(int operation) {
    var history = problem.history();
    String f = history.f(problem.invocation(operation));
    return "%s's %s (%s to %s)".formatted(process(operation), f, begin(operation), end(operation));
  }

  public String begin(int operation) {
    return clock.apply(problem.history().time(problem.invocation(operation)));
  }

  public String end(int operation) {
    int at = problem.completion(operation);
    return at < 0 ? "an unknown time" : clock.apply(problem.history().time(at));
  }
}
