package dev.ordeal.checkers;

import dev.ordeal.checkers.Obligation.Kind;
import java.util.Locale;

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

  /**
   * Why evidence is missing. Each cause has a stable {@linkplain #code code}. Its usual fix is in
   * its description, or else is its {@link #hint}.
   */
  public enum Cause {
    /**
     * A function, such as {@code write}, had to succeed in some part of the run, but no client
     * invoked it there.
     *
     * <p>Fix: Make the generator invoke that function. If it was missing only after the final heal,
     * add a final generator to the workload. If it was missing only before, during or after a
     * fault, move that fault or run for longer.
     */
    NOT_INVOKED(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "make the generator invoke that function, or do not require it to succeed"),
    /**
     * Clients invoked a function, such as {@code write}, but it never succeeded in a part of the
     * run in which it must, such as after the final heal.
     *
     * <p>Fix: Look at the function's results in {@code history.jsonl}. If many have the same error,
     * correct the client. If there were few attempts, run for longer or raise {@code .pace(...)}.
     * If it fails only after the faults, read the nodes' logs, or raise {@code .recovery(...)}. If
     * it need not succeed, add {@code expectsNothingOf} to the workload.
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
    /**
     * A fault was never applied, because no node matched its targets.
     *
     * <p>Fix: Check that the nodes which the fault targets exist. To target the leader, add {@code
     * .leaderWhen(...)} to the service or the backend.
     */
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
     *
     * <p>Fix: Leave more time between faults, or find out why the clients do not recover. If the
     * function may keep failing, add {@code expectsNothingOf} to the workload.
     */
    HARDLY_EXERCISED(
        Category.UNEXERCISED,
        Kind.OPERATION,
        "leave more time between faults, or find out why clients do not recover"),
    /**
     * The run did not reach its end: it was killed, lost a machine, was aborted by an error, or
     * could not run an experiment.
     *
     * <p>Fix: Remove the error that the message names, and run the trial again. If the run was
     * killed, give the job more time or memory. {@code ordeal recheck RUN} checks the part of the
     * history that was stored.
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
     * The checker cannot interpret the history. For example, an operation has an unknown name, or a
     * result has the wrong format.
     *
     * <p>Fix: Make the client record the operation names and result formats that the checker
     * expects, or define the operation in your model. For a history file, check with {@code
     * --preview} how its fields are read.
     */
    UNREADABLE_HISTORY(Category.INCOMPLETE, Kind.CHECK, ""),
    /**
     * The history contains no client operations.
     *
     * <p>Fix: Check that the workload's generator produces operations, and that the trial's {@code
     * time} lets them start. For a history file, check with {@code --preview} how its lines are
     * read.
     */
    NO_OPERATIONS(Category.UNDECIDED, Kind.RUN, ""),
    /**
     * Ordeal has no measurement for one of the run's obligations, such as that a node recovered,
     * and no other finding says why. The message names the obligation.
     *
     * <p>Fix: Look for an error on the verdict's line {@code problem:} and in the nodes' logs, and
     * run the trial again.
     */
    NOT_MEASURED(
        Category.UNDECIDED,
        Kind.RUN,
        "look for a problem: line or an error in the nodes' logs, and run the trial again"),
    /**
     * A check reached its limit of time, steps or memory. For example, one key has too many
     * concurrent writes for the search for a linearizable order.
     *
     * <p>Fix: Use more keys, fewer clients or a shorter run, and write each value only once.
     * Alternatively, raise the limit: {@code .stepTimeout(...)} for a trial's time, {@code
     * --within} for the command line's time, or {@code -Xmx} for memory.
     */
    CHECK_GAVE_UP(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The history neither proves nor rules out a violation. For example, two transactions wrote the
     * same value, so it is unknown which one a read saw.
     *
     * <p>Fix: Remove the ambiguity that the message names. For reads and transactions, write each
     * value only once. For an election, return the term and give each node a client. For a lock,
     * pass its lease to the workload, and let {@code acquire} throw when it loses its connection.
     * For a counter, use {@code withinBounds()}.
     */
    CHECK_UNDECIDED(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The history lacks the operations or faults that a check needs. For example, no write was
     * acknowledged, or no request was repeated to test its idempotence.
     *
     * <p>Fix: If the message names an operation that never succeeded, look at its errors in {@code
     * history.jsonl}, and correct the client. If it names a situation that never arose, run for
     * longer, raise {@code .pace(...)}, or make the faults last longer. If no experiment ran, the
     * verdict's line {@code not run:} says why. For example, {@code exclude} or {@code
     * -Dordeal.experiment} may have left out too many.
     */
    NOTHING_TO_CHECK(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The reads after the final heal did not return the state that the checker needs, for example
     * because they all failed.
     *
     * <p>Fix: If the final reads failed, find the reason in the nodes' logs. If the system is only
     * slow, raise {@code .recovery(...)}. In a workload of your own, let the final generator read
     * every key. A history file must end with a heal, followed by reads.
     */
    FINAL_STATE_UNKNOWN(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * A checker threw an exception, or Ordeal double-checked it and found a contradiction. The bug
     * is in the checker, in its model or in Ordeal, not in the system under test.
     *
     * <p>Fix: If you wrote the checker or the model, correct the mistake that the message names.
     * Otherwise, report a bug in Ordeal, and attach the run's directory.
     */
    CHECKER_DEFECT(Category.INCOMPLETE, Kind.CHECK, ""),
    /**
     * The checker accepted the history even after Ordeal had changed its results, so it would
     * accept a broken system too. The message shows one of those changes.
     *
     * <p>Fix: Make the model compare {@code call.output()} whenever {@code call.seen()} is true.
     * Check that the checker uses the same function names as the generator, that the client passes
     * the response to {@code op.ok(...)}, and that reads use the keys that writes use. If the
     * checker looks only for a value that a correct run never has, waive the finding.
     */
    CHECKER_UNCONFIRMED(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * A client's handler threw an exception that indicates a programming error, such as a {@code
     * NullPointerException}. The results of those operations are lost, so the checker could not see
     * them.
     *
     * <p>Fix: Correct the code at the stack frame that the message names.
     */
    CLIENT_DEFECT(Category.MISWIRED, Kind.RUN, ""),
    /**
     * Calls got no response after the final heal, but sent nothing to the node either. They hung
     * inside the client, so their timeouts say nothing about the system.
     *
     * <p>Fix: Look for a lock, a permit or a pooled connection that the client does not release
     * after an exception.
     */
    CLIENT_HUNG(Category.MISWIRED, Kind.RECOVERY, ""),
    /**
     * The workload's generator, or one of the generators that it runs side by side, ended before
     * most of the faults.
     *
     * <p>Fix: Make the generator endless: add {@code .repeat()} to it, and remove {@code
     * .limit(...)}. The trial stops it. Put operations that only prepare the load before it, with
     * {@code a.then(b)}.
     */
    GENERATOR_ENDED(Category.UNEXERCISED, Kind.OPERATION, ""),
    /**
     * A custom checker reported that the run tested too little, and gave only a text and no code.
     * The message is that text. Runs that an earlier version of Ordeal stored can have this code
     * too.
     *
     * <p>Fix: Change the workload or the plan so that the run does what the checker's text
     * requires. If that is only rare, run for longer or raise {@code .pace(...)}.
     */
    CHECKER_REQUIREMENT(Category.UNEXERCISED, Kind.CHECK, ""),
    /**
     * An observer kept failing, or may have returned only some of its rows, so a missing row proves
     * nothing.
     *
     * <p>Fix: If the observer throws or times out, correct it, or raise {@code observerTimeout}.
     * Make it return all rows, without a limit or pages. If it is correct, check that the service
     * which it reads has restarted, or raise {@code .recovery(...)}.
     */
    OBSERVER_FAILED(Category.UNDECIDED, Kind.OBSERVER, ""),
    /**
     * An observer seems to read the wrong data. For example, it never returns the id of an action,
     * or its invariant is violated before the first action.
     *
     * <p>Fix: Correct the observer's query, so that it returns the id of each action. Check the
     * spelling of the declared states. Start with data that meets the invariants, and reset all
     * observed stores together. If the query is right, check that the consumer which writes those
     * rows is running.
     */
    OBSERVER_MISMATCH(Category.MISWIRED, Kind.OBSERVER, ""),
    /**
     * Rows that belong to none of Ordeal's actions appeared or vanished. Ordeal cannot tell whether
     * a fault caused that, or the application does it by design.
     *
     * <p>Fix: If the application adds or removes such rows by design, declare patterns for their
     * ids with {@code otherWriters} on the workload. Otherwise, find out what changed them: a
     * restart may have duplicated or deleted rows.
     */
    FOREIGN_ROWS(Category.UNDECIDED, Kind.CHECK, ""),
    /**
     * The server generates the ids, and a row has an id that no client received. The row may belong
     * to a request whose response was lost, which is correct, or be a duplicate.
     *
     * <p>Fix: Send the action's id in a field of the request. Then add {@code matchedBy} with an
     * observer that returns the generated id and that field, such as {@code sql.rows("select id,
     * title from notes")}.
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
    /**
     * No client used a node, so its state was not checked.
     *
     * <p>Fix: Raise {@code .concurrency(...)} to at least the number of nodes. In a workload of
     * your own, let the final generator poll each node, for example with {@code FinalPolls.of(op)}.
     */
    NODE_UNUSED(Category.UNEXERCISED, Kind.RECOVERY, ""),
    /**
     * The clients seem to talk to some other server than the trial's nodes, so the faults cannot
     * affect them.
     *
     * <p>Fix: Connect the client to {@code node.address()}. If you passed your own code to {@code
     * .kills(...)}, check that it really stops the node.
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
    /**
     * No probe confirmed that a fault took effect.
     *
     * <p>Fix: The message has the probe's last observation. If the fault ended before its probe
     * did, lengthen it with {@code .lasting(...)}, or reduce the machine's load. If the server did
     * not respond to the probe, set a {@code .probe(...)} to which it responds. If a link carried
     * no traffic, check that its sender uses the link's address. If that link is idle by design,
     * exclude the experiment, or add {@code withoutTraffic()} to your fault. If the link is
     * encrypted, turn off TLS for the test. If a killed node still responds, or a slowed link has
     * no delay, correct your code that injects the fault, such as the action in {@code .kills(...)}
     * or your own backend.
     */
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
     *
     * <p>Fix: For a lock, make the faults last longer than its lease. For an election, kill the
     * leader, and isolate it for longer than an election takes. For work that is done in batches,
     * run for several periods of its consumer.
     */
    FAULT_TOO_WEAK(Category.FAULT_MISSED, Kind.FAULT, ""),
    /**
     * An experiment's fault took effect, but the situation that it was meant to cause did not
     * arise. For example, no other node replaced an isolated leader.
     *
     * <p>Fix: The finding ends with the name of the goal, as in {@code goal-missed:db/successor}.
     * Each goal has its own fix in the table of goals, which {@code ordeal explain} prints if you
     * pass it the whole finding.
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
     *
     * <p>Fix: Give the sender the link's address: a placeholder such as {@code ${db.address}}, or
     * {@code place.peers()} in Java. If the receiver advertises an address to its clients, make it
     * advertise the link's address, or add {@code packets()} to the backend.
     */
    LINK_BYPASSED(
        Category.MISWIRED,
        Kind.LINK,
        "give the sender the address of the link (${name.address} or place.peers()), and make the"
            + " server advertise that address"),
    /**
     * Traffic may have gone around a link's proxy: Ordeal saw signs of a direct connection, or
     * could not look for one.
     *
     * <p>Fix: Let the sender use only the link's address. If a thread of your test connects
     * directly, move that work into an observer. If the nodes advertise their own addresses, add
     * {@code packets()} to the backend. If the direct connections belong to some other program,
     * waive the finding. If a custom fault cut a link without traffic, let it cut only the links
     * that the nodes use. A custom backend must report those links with the capability {@code
     * Traffic}.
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
     *
     * <p>Fix: If the link carried no traffic, configure the sender with the placeholder of the
     * receiver's address, and let the workload cause calls on that link. If the run ended before
     * the link's turn, raise the trial's {@code time}.
     */
    LINK_UNTESTED(Category.FAULT_MISSED, Kind.LINK, ""),
    /**
     * One service called another, but the plan had no faults for that link, or no HTTP errors.
     * Usually a declaration such as {@code dependsOn} or {@code http()} is missing.
     *
     * <p>Fix: Declare the dependency with {@code dependsOn} on the calling service. If Ordeal does
     * not start the receiver, declare it with {@code Service.running}. Add {@code http()} or {@code
     * https()} to a receiver that uses that protocol. In a plan of your own, include {@code
     * Plan.dependenciesOf(...)}.
     */
    LINK_UNPLANNED(Category.UNEXERCISED, Kind.LINK, ""),
    /**
     * A service that lost power had written no file on its disk since it became ready, so no write
     * could be lost. It probably keeps its files elsewhere.
     *
     * <p>Fix: Configure each node to keep its files in the folder that Ordeal gives it: {@code
     * ${data}} in a command line, or {@code place.data()} in Java. For a container, name the folder
     * with {@code data(...)}.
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
     *
     * <p>Fix: Set a socket timeout in the client. To test whether keep-alive ends the hang, run the
     * client as a process on Linux. If you waive this finding, Ordeal reports the hang as a
     * violation.
     */
    SILENCE_UNDETECTABLE(
        Category.NOT_RECOVERED,
        Kind.LINK,
        "set a socket timeout, run the client as a process on Linux, or waive this finding to get"
            + " the violation"),
    /**
     * A sweep did not inject its faults at all the I/O calls that it should test, for example
     * because the run's time was up.
     *
     * <p>Fix: If the time was up, raise the trial's {@code time}, or narrow the sweep. If a node
     * stayed down, read its log. If no thread reached a point, check the sweep's nodes, packages
     * and method names.
     */
    SWEEP_INCOMPLETE(Category.UNEXERCISED, Kind.SWEEP, ""),
    /**
     * A sweep may have missed some of a node's I/O. For example, native code did it, or {@code
     * Sweep.in} names the wrong package.
     *
     * <p>Fix: Check the package name in {@code Sweep.in}. A sweep cannot see the I/O of native
     * code, memory mappings, asynchronous channels or child processes. Test such I/O with crashes
     * and network faults on a schedule, and waive the finding.
     */
    SWEEP_BLIND(Category.MISWIRED, Kind.SWEEP, ""),
    /**
     * The trial uses {@code forbidLogLine}, but Ordeal could not read the whole log of a node, and
     * may have missed a forbidden line.
     *
     * <p>Fix: The message says why the log is incomplete. If you cannot change that, pass only the
     * names of the other nodes to {@code forbidLogLine}.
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
}
