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
    /** No client invoked a function in a phase in which it must succeed. */
    NOT_INVOKED(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "make the generator invoke that function, or do not require it to succeed"),
    /** A function never succeeded in a phase in which it must. */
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
    /** A frequently invoked function hardly ever succeeded between faults. */
    HARDLY_EXERCISED(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "leave more time between faults, or find out why clients do not recover"),
    /** The run was killed, lost a machine, had an error, or could not run an experiment. */
    INTERRUPTED(Category.INCOMPLETE, Kind.RUN, ""),
    /** Clients never reached a node. */
    NODE_NOT_REACHED(
        Category.MISWIRED,
        Kind.RECOVERY,
        "check the address that the connector uses for that node"),
    /** A node had not recovered when the run ended. */
    NODE_NOT_RECOVERED(
        Category.NOT_RECOVERED,
        Kind.RECOVERY,
        "read that node's log; if it is merely slow, raise .recovery(...) and retry until ok"),
    /** A fault never took effect, and most of its injections overlapped another fault. */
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
    /** The checker does not understand an operation, a result or a setting. */
    UNREADABLE_HISTORY(Category.INCOMPLETE, Kind.CHECK, ""),
    /** The history contains no client operations. */
    NO_OPERATIONS(Category.UNDECIDED, Kind.RUN, ""),
    /** Nothing was measured that meets an obligation. */
    NOT_MEASURED(
        Category.UNDECIDED,
        Kind.RUN,
        "look for a problem: line or an error in the nodes' logs, and run the trial again"),
    /** A check reached its limit of time, steps or memory. */
    CHECK_GAVE_UP(Category.UNDECIDED, Kind.CHECK, ""),
    /** The history neither proves nor rules out a violation. */
    CHECK_UNDECIDED(Category.UNDECIDED, Kind.CHECK, ""),
    /** The history lacks the operations or faults that a check needs. */
    NOTHING_TO_CHECK(Category.UNDECIDED, Kind.CHECK, ""),
    /** The final phase did not read the state that a check needs. */
    FINAL_STATE_UNKNOWN(Category.UNDECIDED, Kind.CHECK, ""),
    /** The independent verification rejected the result of a checker. */
    CHECKER_DEFECT(Category.INCOMPLETE, Kind.CHECK, ""),
    /** A custom checker, or an earlier version of Ordeal, reported a gap without a code. */
    CHECKER_REQUIREMENT(Category.UNEXERCISED, Kind.CHECK, ""),
    /** An observer did not work until the end of the run. */
    OBSERVER_FAILED(Category.UNDECIDED, Kind.OBSERVER, ""),
    /** An observer does not see what the actions do, or its rule was false at the start. */
    OBSERVER_MISMATCH(Category.MISWIRED, Kind.OBSERVER, ""),
    /** Rows of no action appeared or vanished, and may be damage or the application's own. */
    FOREIGN_ROWS(Category.UNDECIDED, Kind.CHECK, ""),
    /** Generated ids that no response had may be of indeterminate actions, or duplicates. */
    UNMATCHED_IDS(Category.UNDECIDED, Kind.CHECK, ""),
    /** The system was still making progress when the final phase reached its cap. */
    STILL_RECOVERING(
        Category.NOT_RECOVERED,
        Kind.RECOVERY,
        "the system is slow, not stuck: lower the rate, or set a longer deadline with"
            + " .recovery(...)"),
    /** A stall under load ended only when a fault restarted a node. */
    RECOVERED_BY_RESTART(
        Category.UNEXERCISED,
        Kind.RECOVERY,
        "the restart may have hidden a dead thread or a leak: run the earlier fault alone. If the"
            + " system is merely slow, raise .recovery(...)"),
    /** No client used a node, so its state was not checked. */
    NODE_UNUSED(Category.UNEXERCISED, Kind.RECOVERY, ""),
    /** The clients do not use the nodes of the trial. */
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
    /** The faults were too short or too mild to test the guarantee, or missed the leader. */
    FAULT_TOO_WEAK(Category.FAULT_MISSED, Kind.FAULT, ""),
    /** The event that a part of the plan waits for never occurred. */
    TRIGGER_NOT_FIRED(
        Category.FAULT_MISSED,
        Kind.FAULT,
        "check the trigger against the nodes' logs, or run for longer"),
    /** Traffic between two nodes did not pass through their link, so its faults missed it. */
    LINK_BYPASSED(
        Category.MISWIRED,
        Kind.LINK,
        "give the sender the address of the link (${name.address} or place.peers()), and make the"
            + " server advertise that address"),
    /** It could not be measured whether a link carries the real traffic. */
    LINK_UNVERIFIED(Category.UNDECIDED, Kind.LINK, ""),
    /** Neither the wiring, nor a measurement, nor a cut showed that a link carries the traffic. */
    LINK_UNMEASURED(
        Category.UNDECIDED,
        Kind.LINK,
        "if the receiver is optional, observe its calls with Effect.atMostOnce, or waive this"
            + " finding for that link; otherwise, give the sender only the link's address"),
    /** No fault took effect on a link that the plan should cover. */
    LINK_UNTESTED(Category.FAULT_MISSED, Kind.LINK, ""),
    /** A link between services was in use, but no plan for dependencies covered it. */
    LINK_UNPLANNED(Category.UNEXERCISED, Kind.LINK, ""),
    /** The nodes keep no data on the disks that lost power. */
    DISKS_BYPASSED(Category.MISWIRED, Kind.FAULT, "keep the nodes' data in place.data()"),
    /** A silenced request was still pending, and its caller may or may not have given up. */
    CONNECTIONS_HUNG(
        Category.NOT_RECOVERED,
        Kind.LINK,
        "set a socket timeout in the client; if it has a long one, raise .recovery(...) above it"),
    /** A stuck system could not be freed, so its hang may hide lost data. */
    STILL_STUCK(
        Category.NOT_RECOVERED,
        Kind.RECOVERY,
        "fix the hang, let Ordeal restart the application, or exclude the experiment"),
    /** A hang may be due to a silence that TCP keep-alive could not detect. */
    SILENCE_UNDETECTABLE(
        Category.NOT_RECOVERED,
        Kind.LINK,
        "set a socket timeout, run the client as a process on Linux, or waive this finding to get"
            + " the violation"),
    /** A sweep did not exercise all the points that it found. */
    SWEEP_INCOMPLETE(Category.UNEXERCISED, Kind.SWEEP, ""),
    /** The program did I/O that the Java agent did not see. */
    SWEEP_BLIND(Category.MISWIRED, Kind.SWEEP, ""),
    /** A log in which lines are forbidden was not available, or not in full. */
    LOG_INCOMPLETE(
        Category.UNDECIDED,
        Kind.CHECK,
        "let the node only append to its output, or name the other nodes in Trial.forbidLogLine");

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
