package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A model compiled lazily into a state transition table, to speed up the linearizability search.
 * States and kinds of calls are numbered as they are encountered, and each step is computed once
 * and cached. Two calls are of the same kind if the model cannot distinguish them.
 *
 * @param <S> the type of the model's state
 */
final class Automaton<S> {
  /** The fixed number of the initial state. */
  static final int INITIAL = 0;

  /**
   * Represents all states that no remaining call can observe. Used only if all calls are pure or
   * blind.
   */
  static final int UNSEEN = 1;

  /** No step: the call is illegal here. */
  static final int ILLEGAL = -1;

  /** No step: the call is illegal here and in every state that can follow. */
  static final int HOPELESS = -2;

  /** No step: illegal here and in every state that can follow before an overwrite is placed. */
  static final int STUCK = -3;

  /** Flag on a step: an indeterminate call of this kind can be omitted from this state on. */
  private static final int REDUNDANT = 1 << 30;

  /** The estimated size of a state with its table entries, based on a queue with a few values. */
  private static final long BYTES_A_STATE = 400;

  private static final int ABSENT = Integer.MIN_VALUE;
  private static final int INITIAL_CAPACITY = 1 << 6;

  /** Small enough for the table to stay in the CPU cache. */
  private static final int MAX_CAPACITY = 1 << 15;

  private final Model<S> model;
  private final Numbering<Call> calls = new Numbering<>();
  private final int[] kinds;
  private final SharedWork budget;

  private long[] keys = new long[INITIAL_CAPACITY];
  private int[] steps = new int[INITIAL_CAPACITY];
  private int size;
  private Numbering<S> states;

  /** Creates an automaton that charges the model's steps to a shared budget. */
  Automaton(Problem problem, Model<S> model, SharedWork budget) {
    this.model = model;
    this.budget = budget;
    this.kinds = new int[problem.size()];
    Arrays.fill(steps, ABSENT);
    Call[] all = problem.calls();
    for (int i = 0; i < all.length; i++) {
      kinds[i] = calls.of(Numbering.normalizedFor(model, all[i]));
    }
    this.states = first(model);
  }

  /**
   * Returns a numbering that contains only the fixed states {@link #INITIAL} and {@link #UNSEEN}.
   */
  private static <S> Numbering<S> first(Model<S> model) {
    var states = new Numbering<S>();
    states.of(model.initial());
    states.skip(model.initial());
    return states;
  }

  /** The kind of an operation. */
  int kind(int operation) {
    return kinds[operation];
  }

  int kinds() {
    return calls.size();
  }

  /** Returns the call that represents a kind. */
  Call call(int kind) {
    return calls.at(kind);
  }

  S state(int number) {
    return states.at(number);
  }

  /** Returns a state as a list, which is empty for {@link #UNSEEN}. A state may be null. */
  List<S> known(int number) {
    return number == UNSEEN ? List.of() : Collections.singletonList(state(number));
  }

  /** Returns the rule that a call violates in the first of some states that rejects it. */
  Illegal<S> rule(Stream<S> some, Call call) {
    return some.map(state -> model.step(state, call))
        .filter(Illegal.class::isInstance)
        .map(step -> (Illegal<S>) step)
        .findFirst()
        .orElse(new Illegal<>("no order of the earlier operations produces this result"));
  }

  /** The state that a call leads to, or {@link #ILLEGAL}, {@link #HOPELESS}, {@link #STUCK}. */
  int step(int state, int kind) {
    int step = entry(state, kind);
    return step < 0 ? step : step & ~REDUNDANT;
  }

  /** Returns whether an indeterminate call can be omitted from this state on. */
  boolean isRedundant(int state, int kind) {
    int step = entry(state, kind);
    return step == HOPELESS || step >= 0 && (step & REDUNDANT) != 0;
  }

  private int entry(int state, int kind) {
    long key = (long) state << 32 | kind;
    int at = slot(key);
    while (steps[at] != ABSENT) {
      if (keys[at] == key) {
        return steps[at];
      }
      at = at + 1 & keys.length - 1;
    }
    int step = compute(state, kind);
    insert(key, step);
    return step;
  }

  private int compute(int state, int kind) {
    budget.spend(SharedWork.STEP_OF_MODEL);
    Call call = calls.at(kind);
    if (state == UNSEEN) {
      return model.isOverwrite(call) ? entry(INITIAL, kind) : model.isPure(call) ? STUCK : UNSEEN;
    }
    S from = states.at(state);
    boolean isLost = call.seen() ? model.isHopeless(from, call) : model.isNeedless(from, call);
    if (!(model.step(from, call) instanceof To<S> to)) {
      refuteHint(call, from, "isBlind", model.isBlind(call));
      boolean isStuck = call.seen() && model.isHopelessWithoutOverwrite(from, call);
      return isLost ? HOPELESS : isStuck ? STUCK : ILLEGAL;
    }
    boolean isPure = model.isPure(call);
    refuteHint(call, from, "isHopeless", isLost && call.seen());
    refuteHint(call, from, "isPure", isPure && !Objects.equals(to.state(), from));
    int next = isPure ? state : states.of(to.state());
    return isLost ? next | REDUNDANT : next;
  }

  /**
   * Throws if a step contradicts one of the model's hints, because a wrong hint could cause a false
   * violation.
   */
  private void refuteHint(Call call, S state, String hint, boolean isBroken) {
    if (isBroken) {
      throw new IllegalStateException(
          ("model %s returns true from %s for %s, but its step from state %s contradicts that;"
                  + " correct that method")
              .formatted(model.name(), hint, call, state));
    }
  }

  private int slot(long key) {
    return (int) (key * 0x9E3779B97F4A7C15L >>> 32) & keys.length - 1;
  }

  private void insert(long key, int step) {
    if (2 * ++size > keys.length) {
      if (keys.length < MAX_CAPACITY) {
        grow();
      } else {
        // The search has moved on; entries that are still needed will soon be recomputed.
        Arrays.fill(steps, ABSENT);
        size = 1;
      }
    }
    put(key, step);
  }

  private void grow() {
    long[] oldKeys = keys;
    int[] oldSteps = steps;
    keys = new long[2 * oldKeys.length];
    steps = new int[keys.length];
    Arrays.fill(steps, ABSENT);
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldSteps[i] != ABSENT) {
        put(oldKeys[i], oldSteps[i]);
      }
    }
  }

  private void put(long key, int step) {
    int at = slot(key);
    while (steps[at] != ABSENT) {
      at = at + 1 & keys.length - 1;
    }
    keys[at] = key;
    steps[at] = step;
  }

  /** How many states have numbers. */
  int states() {
    return states.size();
  }

  /** Discards the states that none of the given configurations uses, and renumbers the rest. */
  void forgetAllBut(ConfigurationSet living) {
    int[] renumbered = new int[states.size()];
    Arrays.fill(renumbered, ABSENT);
    renumbered[INITIAL] = INITIAL;
    renumbered[UNSEEN] = UNSEEN;
    Numbering<S> kept = first(model);
    for (int i = 0; i < living.size(); i++) {
      int at = living.at(i);
      int state = (int) living.words()[at];
      if (renumbered[state] == ABSENT) {
        renumbered[state] = kept.of(states.at(state));
      }
      living.words()[at] += renumbered[state] - state;
    }
    states = kept;
    Arrays.fill(steps, ABSENT);
    size = 0;
  }

  /** Returns the estimated size in bytes of the tables and the model's states. */
  long bytes() {
    return 12L * keys.length + BYTES_A_STATE * (states.size() + calls.size());
  }
}
