package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.linearizable.internal.search.Numbering;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A cached state transition table of a model, used in minimising the witness of a linearizability
 * violation. Calls and states are numbered as they are encountered. Each step is computed only
 * once, however often parts of the witness are searched.
 *
 * <p>Without pruning, the search uses only one of the model's hints, {@link Model#isPure}, and only
 * for steps that do leave the state unchanged. Callers can also query the other hints: which calls
 * are legal in every state, which replace the whole state, and which results have become
 * impossible.
 */
final class Transitions<S> {
  /** The number of the initial state. */
  static final int INITIAL = 0;

  /**
   * Marks a step that is not yet computed. States are stored plus one, so that new rows need no
   * initialisation.
   */
  private static final int UNKNOWN = 0;

  /** Whether an illegal call may become legal later, only after an overwrite, or never. */
  enum Outlook {
    OPEN,
    STUCK,
    HOPELESS
  }

  private static final int[] NONE = {};

  private final Model<S> model;
  private final Numbering<Call> calls = new Numbering<>();
  private final Numbering<S> states = new Numbering<>();
  private final List<Illegal<S>> rules = new ArrayList<>();
  private final List<Outlook> outlooks = new ArrayList<>();
  private int[][] steps = new int[32][];
  private int size;

  Transitions(Model<S> model) {
    this.model = model;
    states.of(model.initial());
  }

  /** Returns the kind of a call. Calls that the model cannot distinguish have the same kind. */
  int kind(Call call) {
    int kind = calls.of(Numbering.normalizedFor(model, call));
    if (kind == steps.length) {
      steps = Arrays.copyOf(steps, 2 * steps.length);
    }
    if (steps[kind] == null) {
      steps[kind] = NONE;
    }
    return kind;
  }

  /** The number of the state that a call leads to; negative if it is illegal there. */
  int step(int state, int kind) {
    int[] row = steps[kind];
    int known = state < row.length ? row[state] : UNKNOWN;
    return known == UNKNOWN ? compute(state, kind) : known > 0 ? known - 1 : known;
  }

  /** Returns the violated rule for a negative step. */
  Illegal<S> rule(int step) {
    return rules.get(-1 - step);
  }

  /**
   * Returns whether a call of this kind is legal in every state and reveals nothing about the
   * state.
   */
  boolean isBlind(int kind) {
    return model.isBlind(calls.at(kind)) || isOverwrite(kind);
  }

  boolean isOverwrite(int kind) {
    return model.isOverwrite(calls.at(kind));
  }

  /** Returns the outlook for a negative step. */
  Outlook outlook(int step) {
    return outlooks.get(-1 - step);
  }

  /** Returns the number of distinct steps computed so far. */
  int size() {
    return size;
  }

  private int compute(int state, int kind) {
    int[] row = steps[kind];
    if (state >= row.length) {
      row = Arrays.copyOf(row, Math.max(8, 2 * state));
      steps[kind] = row;
    }
    size++;
    Step<S> step = model.step(states.at(state), calls.at(kind));
    if (step instanceof To<S> to) {
      int next = states.of(to.state());
      row[state] = next + 1;
      return next;
    }
    rules.add((Illegal<S>) step);
    outlooks.add(outlook(states.at(state), calls.at(kind)));
    row[state] = -rules.size();
    return row[state];
  }

  private Outlook outlook(S state, Call call) {
    if (!call.seen()) {
      return Outlook.OPEN;
    }
    return model.isHopeless(state, call)
        ? Outlook.HOPELESS
        : model.isHopelessWithoutOverwrite(state, call) ? Outlook.STUCK : Outlook.OPEN;
  }
}
