package dev.ordeal.systems.ring;

import dev.ordeal.systems.service.PeerCalls;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's state for one read or update of a key in the linearizable hash-ring store,
 * while that operation is in flight: the current protocol phase, and the replicas' responses in
 * that phase.
 */
final class KeyOperation {
  /** The protocol phase of an operation. */
  enum Step {
    WAITING,
    PEEK,
    PREPARE,
    ACCEPT,
    DONE
  }

  final String key;
  final KeyChange change;
  final long id;
  final Consumer<KeyOutcome> done;

  Step step = Step.WAITING;

  /**
   * The ID of the current phase, which distinguishes its responses from those to earlier phases.
   */
  long attempt;

  PeerCalls.@Nullable Call call;
  Runnable cancelTimer = () -> {};
  long begunAt;
  int conflicts;

  Quorums quorums = new Quorums(List.of());
  final Set<String> agreed = new HashSet<>();
  final Set<String> refused = new HashSet<>();

  /** The nodes that responded with an older view before {@code call} was assigned. */
  final Set<String> missed = new HashSet<>();

  /** The ballot of the current phase. */
  long ballot;

  /**
   * The accepted state with the highest ballot among the responses, and the number of nodes that
   * reported it.
   */
  Accepted highest = Accepted.NONE;

  int sameAsHighest;

  /** The outcome of this operation if the current phase succeeds. */
  KeyOutcome outcome = new KeyOutcome.Changed();

  /** The lowest version for which this change was proposed, or 0 if it has not been proposed. */
  long proposedVersion;

  KeyOperation(String key, KeyChange change, long id, Consumer<KeyOutcome> done) {
    this.key = key;
    this.change = change;
    this.id = id;
    this.done = done;
  }

  boolean isChange() {
    return !(change instanceof KeyChange.Read);
  }

  /** Records that the change is about to be proposed as the given version. */
  void propose(long version) {
    proposedVersion = proposedVersion == 0 ? version : Math.min(proposedVersion, version);
  }

  boolean isProposed() {
    return proposedVersion != 0;
  }

  /** Returns whether all responses reported the same accepted state. */
  boolean isUnanimous() {
    return sameAsHighest == agreed.size();
  }

  void begin(Step step) {
    this.step = step;
    attempt++;
    agreed.clear();
    refused.clear();
    missed.clear();
  }

  void learn(Accepted accepted) {
    if (agreed.isEmpty() || accepted.ballot() > highest.ballot()) {
      highest = accepted;
      sameAsHighest = 0;
    }
    if (accepted.ballot() == highest.ballot()) {
      sameAsHighest++;
    }
  }
}
