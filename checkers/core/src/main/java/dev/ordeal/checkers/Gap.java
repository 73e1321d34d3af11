package dev.ordeal.checkers;

import dev.ordeal.checkers.Obligation.Kind;
import java.util.Locale;
import java.util.Optional;

/**
 * A finding that keeps a run from being valid: something that the run failed to show. Decisions use
 * the cause and the subject. The text is only for display.
 *
 * @param cause why the evidence is missing
 * @param function the client function that the gap concerns; empty if there is none
 * @param part the part of the trial that the gap concerns
 * @param text one sentence, as in {@link Evidence#gaps}
 * @param subject the subject of the unmet {@link Obligation}, such as a link; may be empty
 */
public record Gap(Cause cause, String function, Phase.Part part, String text, String subject) {
  /** What a finding means for retries, assertions and explorations, from most to least serious. */
  public enum Category {
    /** The run or its check could not be completed. */
    INCOMPLETE,
    /** The test is not connected to the system as it assumes. */
    MISWIRED,
    /** The system was not seen to work after the final heal. */
    NOT_RECOVERED,
    /** A check has no result. */
    UNDECIDED,
    /** The workload or the plan exercised too little of the system. */
    UNEXERCISED,
    /** A fault did not happen, or had no effect. */
    FAULT_MISSED
  }

  /** Why evidence is missing. Each cause has a stable {@linkplain #code code}. */
  public enum Cause {
    /**
     * A function, such as {@code write}, had to succeed in some part of the run, but no client
     * invoked it there.
     */
    NOT_INVOKED(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "make the generator invoke that function, or do not require it to succeed"),
    /**
     * Clients invoked a function, such as {@code write}, but it never succeeded in a part of the
     * run in which it must, such as after the final heal.
     */
    NO_SUCCESS(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "check how the client implements that function, and see its results in history.jsonl"),
    /** No operation succeeded, or none was invoked, after a fault. */
    NOTHING_AFTER_FAULT(
        Category.UNEXERCISED,
        Kind.FAULT,
        "heal the fault, and keep the clients running until an operation succeeds again"),
    /** A fault was never applied, because no node matched its targets. */
    NO_TARGET(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "make sure that the nodes that the fault targets exist; to target the leader, configure"
            + " .leader(...) on the backend"),
    /** A fault was never applied, because its injection or an earlier heal failed. */
    FAILED_STEP(
        Category.UNEXERCISED,
        Kind.FAULT,
        "fix the injection or heal that failed; the plan cannot continue without it"),
    /**
     * Clients kept invoking a function, but it succeeded in few of the intervals between faults, so
     * most faults tested nothing.
     */
    HARDLY_EXERCISED(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "leave more time between faults, or find out why clients do not recover"),
    /**
     * The run did not reach its end: it was killed, lost a machine, was aborted by an error, or
     * could not run an experiment.
     */
    INTERRUPTED(Category.INCOMPLETE, Kind.RUN, ""),
    /** Clients never reached a node. */
    NODE_NOT_REACHED(
        Category.MISWIRED,
        Kind.RECOVERY,
        "check the address that the connector uses for that node"),
    /**
     * A node was not seen to work again after the faults. For example, it still responded only with
     * errors when the run ended.
     */
    NODE_NOT_RECOVERED(
        Category.NOT_RECOVERED,
        Kind.RECOVERY,
        "read the nodes' logs; if a node is merely slow, raise .recovery(...)"),
    /**
     * A fault was never confirmed, and most of its injections came while another fault was active.
     */
    OVERLAPPING_FAULT(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "keep the two faults from overlapping: use Mix.of(...).or(...), a.then(b) or longer"
            + " periods; a crash lasts until its node is ready again"),
    /**
     * A gap without a code.
     *
     * @deprecated Ordeal no longer reports it, and treats it as {@link #CHECKER_REQUIREMENT}.
     */
    @Deprecated
    OTHER(Category.UNEXERCISED, Kind.CHECK, ""),
    /**
     * The checker cannot interpret the history. For example, an operation has an unknown name, or a
     * result has the wrong format.
     */
    UNREADABLE_HISTORY(Category.INCOMPLETE, Kind.CHECK, ""),
    /** The history contains no client operations. */
    NO_OPERATIONS(Category.UNDECIDED, Kind.RUN, ""),
    /**
     * Ordeal has no measurement for one of the run's obligations, such as that a node recovered,
     * and no other finding says why. The message names the obligation.
     */
    NOT_MEASURED(
        Category.UNDECIDED,
        Kind.RUN,
        "look for a problem: line or an error in the nodes' logs, and run the trial again"),
    /** A check reached its limit of time, steps or memory. */
    CHECK_GAVE_UP(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The history neither proves nor rules out a violation. For example, two transactions wrote the
     * same value, so it is unknown which one a read saw.
     */
    CHECK_UNDECIDED(Category.UNDECIDED, Kind.CHECK, ""),
    /** The history lacks the operations or faults that a check needs. */
    NOTHING_TO_CHECK(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The reads after the final heal did not return the state that the checker needs, for example
     * because they all failed.
     */
    FINAL_STATE_UNKNOWN(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * Ordeal double-checked a checker's result or your model, and found a contradiction. The bug is
     * in the model or in Ordeal, not in the system under test.
     */
    CHECKER_DEFECT(Category.INCOMPLETE, Kind.CHECK, ""),
    /**
     * A custom checker reported that the run tested too little, and gave only a text and no code.
     * The message is that text. Runs that an earlier version of Ordeal stored can have this code
     * too.
     */
    CHECKER_REQUIREMENT(Category.UNEXERCISED, Kind.CHECK, ""),
    /**
     * An observer kept failing, or may have returned only some of its rows, so a missing row proves
     * nothing.
     */
    OBSERVER_FAILED(Category.UNDECIDED, Kind.OBSERVER, ""),
    /**
     * An observer seems to read the wrong data. For example, it never returns the id of an action,
     * or its invariant is violated before the first action.
     */
    OBSERVER_MISMATCH(Category.MISWIRED, Kind.OBSERVER, ""),
    /**
     * Rows that belong to none of Ordeal's actions appeared or vanished. Ordeal cannot tell whether
     * a fault caused that, or the application does it by design.
     */
    FOREIGN_ROWS(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The server generates the ids, and a row has an id that no client received. The row may belong
     * to a request whose response was lost, which is correct, or be a duplicate.
     */
    UNMATCHED_IDS(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The system was still catching up when Ordeal stopped waiting for it, so the missing work may
     * be only late and not lost.
     */
    STILL_RECOVERING(
        Category.NOT_RECOVERED,
        Kind.RECOVERY,
        "the system is slow, not stuck: lower the rate, or set a longer deadline with"
            + " .recovery(...)"),
    /**
     * The system stopped making progress, even while no fault was active, and resumed only after a
     * later fault had restarted a node.
     */
    RECOVERED_BY_RESTART(
        Category.UNEXERCISED,
        Kind.RECOVERY,
        "the restart may have hidden a dead thread or a leak: run the earlier fault alone. If the"
            + " system is merely slow, raise .recovery(...)"),
    /** No client used a node, so its state was not checked. */
    NODE_UNUSED(Category.UNEXERCISED, Kind.RECOVERY, ""),
    /**
     * The clients seem to talk to some other server than the trial's nodes, so the faults cannot
     * affect them.
     */
    NODES_BYPASSED(Category.MISWIRED, Kind.RUN, ""),
    /** The run ended before a planned fault was injected. */
    FAULT_NOT_APPLIED(
        Category.FAULT_MISSED, Kind.FAULT, "run for longer, or start the first fault earlier"),
    /** A fault was never applied, because its target was down. */
    TARGET_DOWN(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "read the log of the node that is down, unless another fault killed it; if a service exits"
            + " on errors by design, use Service.restartsOnExit()"),
    /** No probe confirmed that a fault took effect. */
    FAULT_UNCONFIRMED(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "check what the probe observed, and whether the backend really injects the fault"),
    /** No client operation was in flight during a fault. */
    FAULT_WITHOUT_LOAD(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "raise the concurrency or the rate, or make the faults last longer"),
    /**
     * The faults did not put the guarantee to the test. For example, all were shorter than a lock's
     * lease, or none forced an election.
     */
    FAULT_TOO_WEAK(Category.FAULT_MISSED, Kind.FAULT, ""),
    /**
     * An experiment's fault took effect, but the situation that it was meant to cause did not
     * arise. For example, no other node replaced an isolated leader.
     */
    GOAL_MISSED(Category.FAULT_MISSED, Kind.FAULT, ""),
    /** A fault waited for a trigger, such as a log line, that never occurred. */
    TRIGGER_NOT_FIRED(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "check the trigger against the nodes' logs, or run for longer"),
    /**
     * A node connected directly to another one, and not through Ordeal's proxy, so the network
     * faults missed that traffic.
     */
    LINK_BYPASSED(
        Category.MISWIRED,
        Kind.LINK,
        "give the sender the address of the link (${name.address} or place.peers()), and make the"
            + " server advertise that address"),
    /**
     * Traffic may have gone around a link's proxy: Ordeal saw signs of a direct connection, or
     * could not look for one.
     */
    LINK_UNVERIFIED(Category.UNDECIDED, Kind.LINK, ""),
    /**
     * Ordeal could not see all connections, as on macOS and Windows, or could not match the
     * clients' requests with their operations. It found no other proof that the sender uses the
     * link's proxy. The network faults may have missed the traffic.
     */
    LINK_UNMEASURED(
        Category.UNDECIDED,
        Kind.LINK,
        "give the sender only the link's address; if the receiver is optional, observe its calls"
            + " with Effect.atMostOnce, or waive this finding for that link"),
    /**
     * The plan should have tested a link, but no fault took effect on it, for example because it
     * carried no traffic.
     */
    LINK_UNTESTED(Category.FAULT_MISSED, Kind.LINK, ""),
    /**
     * One service called another, but the plan had no faults for that link, or no HTTP errors.
     * Usually a declaration such as {@code dependsOn} or {@code http()} is missing.
     */
    LINK_UNPLANNED(Category.UNEXERCISED, Kind.LINK, ""),
    /**
     * The nodes' data folders were empty at every power loss, so no write could be lost. The nodes
     * probably keep their files elsewhere.
     */
    DISKS_BYPASSED(Category.MISWIRED, Kind.FAULT, "keep the nodes' data in place.data()"),
    /**
     * A request on a silenced connection was still pending when Ordeal stopped waiting. The caller
     * may hang, or may have timed out without closing the connection.
     */
    CONNECTIONS_HUNG(
        Category.NOT_RECOVERED,
        Kind.LINK,
        "set a socket timeout in the client; if it has a long one, raise .recovery(...) above it"),
    /**
     * The system hung, and Ordeal could not get it working again by closing connections or
     * restarting the application. It is therefore unknown whether data was lost too.
     */
    STILL_STUCK(
        Category.NOT_RECOVERED,
        Kind.RECOVERY,
        "fix the hang, let Ordeal restart the application, or exclude the experiment"),
    /**
     * A client hung on a silenced connection. In production, TCP keep-alive might end that hang.
     * Here it could not, because Ordeal was unable to drop the client's packets.
     */
    SILENCE_UNDETECTABLE(
        Category.NOT_RECOVERED,
        Kind.LINK,
        "set a socket timeout, run the client as a process on Linux, or waive this finding to get"
            + " the violation"),
    /**
     * A sweep did not inject its faults at all the I/O calls that it should test, for example
     * because the run's time was up.
     */
    SWEEP_INCOMPLETE(Category.UNEXERCISED, Kind.SWEEP, ""),
    /**
     * A sweep may have missed some of a node's I/O. For example, native code did it, or {@code
     * Sweep.in} names the wrong package.
     */
    SWEEP_BLIND(Category.MISWIRED, Kind.SWEEP, ""),
    /**
     * The trial uses {@code forbidLogLine}, but Ordeal could not read the whole log of a node, and
     * may have missed a forbidden line.
     */
    LOG_INCOMPLETE(
        Category.UNDECIDED,
        Kind.CHECK,
        "remove the cause that the message gives, or name the other nodes in Trial.forbidLogLine");

    private final Category category;
    private final Kind obligation;
    private final String hint;

    Cause(Category category, Kind obligation, String hint) {
      this.category = category;
      this.obligation = obligation;
      this.hint = hint;
    }

    /** Returns the name in verdicts and waivers, such as {@code link-bypassed}. */
    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the kind of obligation that a finding with this cause leaves unmet. */
    public Kind obligation() {
      return obligation;
    }

    /** Returns the usual fix; empty if the text of each finding states its own. */
    public String hint() {
      return hint;
    }
  }

  /** Creates a gap whose subject is a client function. */
  public Gap(Cause cause, String function, Phase.Part part, String text) {
    this(cause, function, part, text, function);
  }

  /** Creates a gap without a subject. */
  public Gap(Cause cause, String text) {
    this(cause, "", Phase.Part.ANYTIME, text);
  }

  /** Returns a gap that leaves the obligation with the given subject unmet. */
  public static Gap of(Cause cause, String subject, String text) {
    return new Gap(cause, "", Phase.Part.ANYTIME, text, subject);
  }

  /** Returns the code with the subject, if any, such as {@code no-success:read}. */
  public String code() {
    return subject.isEmpty() ? cause.code() : cause.code() + ":" + subject;
  }

  /** Returns the category. A function that fails after the final heal has not recovered. */
  public Category category() {
    return cause == Cause.NO_SUCCESS && part == Phase.Part.END
        ? Category.NOT_RECOVERED
        : cause.category;
  }

  /**
   * Returns whether this gap means that the system was not seen to work after the final heal. No
   * fault was active then, so harsh faults do not excuse such a gap.
   */
  public boolean isOfRecovery() {
    return category() == Category.NOT_RECOVERED || cause == Cause.NODE_NOT_REACHED;
  }

  /**
   * Classifies an evidence gap from its message text. This is needed for older stored runs, which
   * recorded only the text of each gap and not its cause.
   */
  public static Optional<Gap> ofStored(String text) {
    return StoredGaps.parse(text);
  }
}
