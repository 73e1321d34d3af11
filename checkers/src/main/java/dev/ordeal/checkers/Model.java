package dev.ordeal.checkers;

import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of a system: a state, and the effect of each call if clients use the
 * system one at a time.
 *
 * <p>Only {@link #initial}, {@link #step} and {@link #name} must be implemented. The other methods
 * declare properties that follow from the steps, mostly to speed up checking. If in doubt, keep
 * their defaults.
 *
 * @param <S> the type of the state, which must be immutable and have value equality
 */
public interface Model<S> {

  /** Returns the state before the first call. */
  S initial();

  /** Returns the state after applying a call to a state, or the reason why the call is illegal. */
  Step<S> step(S state, Call call);

  /** Returns the name of this model in kebab case, as verdicts show it. */
  String name();

  /** Returns a model with the given name, initial state and step function, and all defaults. */
  static <S> Model<S> of(String name, S initial, BiFunction<S, Call, Step<S>> step) {
    return new PlainModel<>(name, initial, step);
  }

  /**
   * Returns whether this model defines the function. A history with an undefined function gets an
   * unknown verdict. The default is true.
   */
  default boolean knows(String f) {
    return true;
  }

  /**
   * Returns the functions that this model {@link #knows}, and the shapes of their inputs and
   * results. A history with any other operation is not checked, so {@link #step} need not validate
   * what the vocabulary declares.
   */
  default Vocabulary vocabulary() {
    return Vocabulary.ofCalls(name(), first -> knows(first.f()) && !isUnknown(first));
  }

  /**
   * Returns which information this model needs but the history lacks, as a sentence without a full
   * stop. The default is empty, which means that nothing is missing.
   */
  default Optional<String> lackingIn(History history) {
    return Optional.empty();
  }

  private boolean isUnknown(Utterance first) {
    var call = new Call(first.process(), first.f(), first.input(), first.seen(), first.output());
    try {
      return step(initial(), call) instanceof Illegal<S> rule
          && rule.name().equals(Illegal.UNKNOWN_FUNCTION);
    } catch (RuntimeException broken) {
      // The checker will get the same exception, and report it.
      return false;
    }
  }

  /**
   * Returns the well-known data type that this model implements, so that a specialised, faster
   * algorithm can check it. The default is {@link Structure.None}.
   */
  default Structure structure() {
    return new Structure.None();
  }

  /**
   * Returns the role of a call in this model's {@link #structure}. The default is {@link
   * Role#OTHER}.
   */
  default Role role(Call call) {
    return Role.OTHER;
  }

  /**
   * Returns the key of the object that a call accesses, if the model consists of independent
   * objects. Each object is then checked separately, with this model and its {@link #initial} state
   * (Herlihy and Wing's locality). Unless every call of a history has a key, the history is checked
   * as a whole. The default is empty.
   */
  default Optional<Object> key(Call call) {
    return Optional.empty();
  }

  /**
   * Returns whether the steps ignore {@link Call#process}, so that calls that differ only in their
   * process are interchangeable. The default is false.
   */
  default boolean isAnonymous() {
    return false;
  }

  /**
   * Returns whether a call, like a write, is legal in every state and always leads to the same
   * state. The previous state is then lost, so an overwrite immediately before it is unobservable.
   * In a model with keys, this must hold for all states that agree on the other keys. The default
   * is false.
   */
  default boolean isOverwrite(Call call) {
    return false;
  }

  /**
   * Returns whether a call with this result, like an append, is legal in every state. It is then
   * unobservable immediately before a call that {@link #isOverwrite}. This hint shortens searches;
   * if in doubt, return false. The default is {@link #isOverwrite}.
   */
  default boolean isBlind(Call call) {
    return isOverwrite(call);
  }

  /**
   * Returns whether a call, with this result or with an unknown one, never changes any state. This
   * hint shortens searches; if in doubt, return the default, false.
   */
  default boolean isPure(Call call) {
    return false;
  }

  /**
   * Returns whether an indeterminate call can be left out from this state on without losing any
   * legal order. That is the case if the call is illegal or changes nothing in every reachable
   * state, or if its effect cannot make another call legal, given that it is the last call of its
   * process. This hint shortens searches; if in doubt, return the default, false.
   */
  default boolean isNeedless(S state, Call call) {
    return false;
  }

  /**
   * Returns whether a call with a known result is illegal in this state and in every reachable one,
   * so that it had to take effect earlier. This hint shortens searches; if in doubt, return the
   * default, false.
   */
  default boolean isHopeless(S state, Call call) {
    return false;
  }

  /**
   * Returns whether a call with a known result is illegal in this state and in every state that is
   * reachable without a call that {@link #isOverwrite}. An example is a read that returned fewer
   * entries than an append-only log already holds. This hint shortens searches; if in doubt, return
   * false. The default is {@link #isHopeless}.
   */
  default boolean isHopelessWithoutOverwrite(S state, Call call) {
    return isHopeless(state, call);
  }

  /**
   * An operation as it is passed to a model.
   *
   * @param process the calling process, which matters to models with ownership
   * @param f the function
   * @param input the value of the invocation
   * @param seen whether the result is known; if not, the model must accept any result
   * @param output the result, if it is known
   */
  record Call(
      int process, String f, @Nullable Object input, boolean seen, @Nullable Object output) {}

  /**
   * The outcome of applying a call to a state: the next state, or the rule that the call violates.
   */
  sealed interface Step<S> {

    /** Returns the step of a legal call that leads to the given state. */
    static <S> Step<S> to(S state) {
      return new To<>(state);
    }

    /**
     * Returns the step of a call that is illegal in this state; {@code because} is the violated
     * rule.
     */
    static <S> Step<S> illegal(String because) {
      return new Illegal<>(because);
    }

    /**
     * Returns the step of a call whose function the model does not define in any state. Use it in
     * the {@code default} branch of a {@code switch}. A history with such a call gets an unknown
     * verdict, whereas {@link #illegal} would make it invalid.
     */
    static <S> Step<S> unknown(Call call) {
      return new Illegal<>(Illegal.UNKNOWN_FUNCTION, "the model does not know " + call.f());
    }

    /** Returns the step of an illegal call whose violation is reported as the named anomaly. */
    static <S> Step<S> illegal(String name, String because) {
      return new Illegal<>(name, because);
    }
  }

  /** The step of a legal call, which leads to {@code state}. */
  record To<S>(S state) implements Step<S> {}

  /**
   * The step of an illegal call.
   *
   * @param name the name of the anomaly to report, in kebab case
   * @param because the violated rule, as a sentence without a full stop
   */
  record Illegal<S>(String name, String because) implements Step<S> {
    /** The default name of the anomaly, if the model gives no more specific one. */
    public static final String NONLINEARIZABLE = "nonlinearizable";

    /** Marks an undefined function rather than an anomaly; see {@link Step#unknown}. */
    static final String UNKNOWN_FUNCTION = "unknown-function";

    /** Creates the step of an illegal call that is reported as {@link #NONLINEARIZABLE}. */
    public Illegal(String because) {
      this(NONLINEARIZABLE, because);
    }
  }
}
