package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.custom.MissingElement;
import dev.ordeal.checkers.internal.names.IgnoredNames;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of a system: its state, and the effect of each call if calls run one
 * at a time.
 *
 * <p>Only {@link #initial}, {@link #step} and {@link #name} must be implemented. The other methods
 * declare properties of the behaviour that {@code step} defines, mostly to speed up checking. If in
 * doubt, keep their defaults.
 *
 * <p>To speed up a check, first override {@link #key} to return the object that a call accesses,
 * such as a seat number. Each key is then checked separately. If the model behaves like a standard
 * data type, such as a queue, also override {@link #structure} and {@link #role}, so that a
 * specialised algorithm applies. Otherwise {@link #isPure} and the hints next to it let the general
 * search try fewer orders.
 *
 * <p>If {@code step} contradicts what one of these methods declares, the verdict is unknown and
 * reports the contradiction, or the checker throws an exception. The checker does not verify {@link
 * #key}, and does not verify {@link #isPure} for indeterminate calls.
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

  /**
   * Returns a model with the given name, initial state and state-transition function. All optional
   * methods keep their default implementations.
   */
  static <S> Model<S> of(String name, S initial, BiFunction<S, Call, Step<S>> step) {
    return new PlainModel<>(name, initial, step);
  }

  /**
   * Returns a model of independent objects, one for each key. Each key is checked separately, which
   * is much faster than checking one state that holds all keys.
   *
   * @param initial the initial state of each key
   * @param key returns the key of a call, which it receives without the result. Keys are compared
   *     with {@code equals}. If it throws or returns null, the verdict is unknown
   * @param step receives the state of the call's key, and the unchanged call
   */
  static <S> Model<Map<Object, S>> of(
      String name,
      S initial,
      Function<Call, ? extends @Nullable Object> key,
      BiFunction<S, Call, Step<S>> step) {
    return new PerKeyModel<>(of(name, initial, step), key);
  }

  /**
   * Returns whether this model defines the function. A history with an undefined function gets an
   * unknown verdict. The default is true, unless the checker {@linkplain Checker#ignoring ignores}
   * the function.
   */
  default boolean knows(String f) {
    return !IgnoredNames.contain(f);
  }

  /**
   * Returns the functions that this model supports (see {@link #knows}), and the expected formats
   * of their inputs and results. A history with an operation that does not match is not checked, so
   * {@link #step} need not validate these formats again.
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
   * Returns what a call does to the data type that this model declares in {@link #structure}, such
   * as a read or a write of a register. The default is {@link Role#OTHER}, which means none of the
   * data type's standard operations.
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
   * Returns whether this model ignores which client made a call ({@link Call#process}). If so,
   * calls that differ only in their process are interchangeable. The default is false.
   */
  default boolean isAnonymous() {
    return false;
  }

  /**
   * Returns whether a call behaves like a register write: it is legal in every state, and always
   * leads to the same state. Such a call erases the previous state, so another overwrite
   * immediately before it cannot be observed. In a model with several keys, the call need only lead
   * to the same state from states that differ in no other key than its own. The default is false.
   */
  default boolean isOverwrite(Call call) {
    return false;
  }

  /**
   * Returns whether a call with the given result is legal in every state, as an append is. The
   * effect of such a call cannot be observed if an overwrite ({@link #isOverwrite}) follows
   * immediately. This hint speeds up the linearizability search; if in doubt, return false. The
   * default is the result of {@link #isOverwrite}.
   */
  default boolean isBlind(Call call) {
    return isOverwrite(call);
  }

  /**
   * Returns whether a call is read-only: it changes no state, whether its result is the given one
   * or unknown. This hint speeds up the linearizability search; if in doubt, return the default,
   * false.
   */
  default boolean isPure(Call call) {
    return false;
  }

  /**
   * Returns whether the linearizability search may ignore an indeterminate call from this state
   * onwards, without missing a legal order of the other calls. That is safe in two cases. In the
   * first, the call is illegal or changes nothing in every reachable state. In the second, its
   * effect cannot make another call legal; you may assume that its process makes no further calls.
   * This hint only speeds up the search; if in doubt, return the default, false.
   */
  default boolean isNeedless(S state, Call call) {
    return false;
  }

  /**
   * Returns whether a call with a known result is illegal in this state and in every state
   * reachable from it. Such a call must have taken effect earlier. This hint speeds up the
   * linearizability search; if in doubt, return the default, false.
   */
  default boolean isHopeless(S state, Call call) {
    return false;
  }

  /**
   * Returns whether a call with a known result is illegal in this state, and stays illegal until
   * the state is overwritten (see {@link #isOverwrite}). An example is a read that returned fewer
   * entries than an append-only log already holds. This hint speeds up the linearizability search;
   * if in doubt, return false. The default is the result of {@link #isHopeless}.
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
      int process, String f, @Nullable Object input, boolean seen, @Nullable Object output) {

    /**
     * Returns an element of an input that is a list, such as the key of {@code [key, value]}.
     *
     * @throws IllegalArgumentException if the input is not a list with that index
     */
    public @Nullable Object inputAt(int index) {
      return element("input", input, index);
    }

    /**
     * Returns an element of a result that is a list, such as the value of {@code [key, value]}.
     *
     * @throws IllegalArgumentException if the result is not a list with that index
     * @throws IllegalStateException if the result is not {@linkplain #seen known}
     */
    public @Nullable Object outputAt(int index) {
      if (!seen) {
        throw new IllegalStateException(
            "this " + f + " is indeterminate and has no result; test call.seen() first");
      }
      return element("result", output, index);
    }

    private @Nullable Object element(String part, @Nullable Object value, int index) {
      if (value instanceof List<?> list && index >= 0 && index < list.size()) {
        return list.get(index);
      }
      throw new MissingElement(
          "the %s of %s must be a list with index %s, but was %s".formatted(part, f, index, value));
    }
  }

  /**
   * The outcome of applying a call to a state: the next state, or the rule that the call violates.
   */
  sealed interface Step<S> {

    /** Returns the outcome of a legal call, which moves the model to the given state. */
    static <S> Step<S> to(S state) {
      return new To<>(state);
    }

    /**
     * Returns the outcome of a call that the model does not allow in the current state. {@code
     * because} describes the violated rule.
     */
    static <S> Step<S> illegal(String because) {
      return new Illegal<>(because);
    }

    /**
     * Returns the outcome of a call whose function the model does not define at all. Use it in the
     * {@code default} branch of a {@code switch} over the function name. A history with such a call
     * gets an unknown verdict, whereas {@link #illegal} would make it invalid.
     */
    static <S> Step<S> unknown(Call call) {
      return new Illegal<>(Illegal.UNKNOWN_FUNCTION, "the model does not know " + call.f());
    }

    /**
     * Returns the outcome of a call that the model does not allow. The violation is reported as an
     * anomaly with the given name.
     */
    static <S> Step<S> illegal(String name, String because) {
      return new Illegal<>(name, because);
    }
  }

  /** The outcome of a legal call: the model moves to {@code state}. */
  record To<S>(S state) implements Step<S> {}

  /**
   * The outcome of a call that the model does not allow in the current state.
   *
   * @param name the name of the anomaly to report, in kebab case
   * @param because the violated rule, as a sentence without a full stop
   */
  record Illegal<S>(String name, String because) implements Step<S> {
    /** The default name of the anomaly, if the model gives no more specific one. */
    public static final String NONLINEARIZABLE = "nonlinearizable";

    /**
     * A reserved anomaly name that means that the model does not define the called function. It is
     * not a real violation; see {@link Step#unknown}.
     */
    static final String UNKNOWN_FUNCTION = "unknown-function";

    /**
     * Creates the outcome of an illegal call, with the default anomaly name {@link
     * #NONLINEARIZABLE}.
     */
    public Illegal(String because) {
      this(NONLINEARIZABLE, because);
    }
  }
}
