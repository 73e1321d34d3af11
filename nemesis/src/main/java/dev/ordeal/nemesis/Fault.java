package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance.Narrowed;
import dev.ordeal.nemesis.internal.faults.CallFaults;
import dev.ordeal.nemesis.internal.faults.ClockFaults;
import dev.ordeal.nemesis.internal.faults.ConnectionFaults;
import dev.ordeal.nemesis.internal.faults.CustomMechanism;
import dev.ordeal.nemesis.internal.faults.Deployment;
import dev.ordeal.nemesis.internal.faults.DiskFaults;
import dev.ordeal.nemesis.internal.faults.FailoverFault;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.faults.FileFaults;
import dev.ordeal.nemesis.internal.faults.JvmFaults;
import dev.ordeal.nemesis.internal.faults.LinkFaults;
import dev.ordeal.nemesis.internal.faults.LostDisks;
import dev.ordeal.nemesis.internal.faults.MembershipFaults;
import dev.ordeal.nemesis.internal.faults.MessageFaults;
import dev.ordeal.nemesis.internal.faults.PowerFaults;
import dev.ordeal.nemesis.internal.faults.ProcessFaults;
import dev.ordeal.nemesis.internal.faults.RestartFaults;
import dev.ordeal.nemesis.internal.faults.StarvationFaults;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.literals.SignedTime;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * An immutable description of a fault: the operation that injects it, the operation that heals it,
 * and its parameters. A fault does nothing by itself; a {@link Plan} defines when it is injected.
 *
 * <p>After each injection, a probe checks that the fault took effect. If so, the fault is
 * <em>confirmed</em>. A run is inconclusive if its plan contains a kind of fault that was never
 * confirmed.
 *
 * <p>A network fault is confirmed by probing its links before and after the injection. A link
 * counts only if a probe through it got a response before the fault, the node at its end still
 * responds to a direct probe, and no other fault affects the link in either direction meanwhile. If
 * there is no such link, the probe is repeated: every 100 ms on real nodes, and just before the
 * heal in simulation.
 *
 * <p>On real nodes, the injection waits up to 3 s for the first probe, and 500 ms for the second.
 * On a busy machine, the second wait is twice the time that the first probe and the injection took,
 * up to 4 s. A heal that is due meanwhile follows the wait. A slower probe continues in the
 * background, and the heal reports its result. If it has not finished by the heal, the fault is not
 * confirmed; let the fault last longer.
 *
 * <p>A {@code probability} must be greater than 0 and at most 1: 0.1 affects one in ten. A fault of
 * simulated messages is confirmed once it has affected a message. It never affects a message that a
 * node sends to itself or to a client.
 *
 * @param inject the name of the nemesis operation that injects the fault, such as {@code partition}
 *     or {@code kill}
 * @param heal the name of the nemesis operation that heals the fault
 * @param aim the targets and other parameters, which become the value of the nemesis operation
 */
public record Fault(String inject, String heal, Map<String, String> aim) implements Choice {

  /**
   * Makes an order-preserving copy of the fault's parameters. If the fault is of a built-in kind,
   * this also normalises the parameter values and adds the defaults of omitted parameters.
   *
   * @throws IllegalArgumentException if a value of a built-in kind is invalid or missing
   */
  public Fault {
    var kind = FaultKinds.find(inject).orElse(null);
    if (kind != null && kind.heal().equals(heal)) {
      aim = kind.normalize(aim);
    }
    aim = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(aim));
  }

  /** Creates a fault from values in the order of the kind's keys. */
  private static Fault of(FaultKind kind, String... values) {
    return new Fault(kind.name(), kind.heal(), kind.byKey(values));
  }

  /**
   * Returns a network partition that silently drops all data on the links that {@code shape}
   * selects. Connections stay open ({@link Cut#BLACKHOLE}).
   */
  public static Fault partition(Shape shape) {
    return partition(shape, Cut.BLACKHOLE);
  }

  /**
   * Returns a network partition of the links that {@code shape} selects, which silently drops their
   * data if {@code cut} is {@code BLACKHOLE}, and refuses connections if it is {@code REFUSE}.
   *
   * @param cut whether data is silently dropped or connections are refused
   */
  public static Fault partition(Shape shape, Cut cut) {
    return of(LinkFaults.PARTITION, shape.word(), cut.name().toLowerCase(Locale.ROOT));
  }

  /** Returns a fault that adds a fixed latency to the links that {@code shape} selects. */
  public static Fault slow(Shape shape, Duration latency) {
    return slow(shape, latency, Duration.ZERO);
  }

  /**
   * Returns a fault that delays data on the links that {@code shape} selects by {@code latency},
   * plus or minus a random amount of up to {@code jitter}.
   */
  public static Fault slow(Shape shape, Duration latency, Duration jitter) {
    return jitter.isZero()
        ? of(LinkFaults.SLOW, shape.word(), TimeText.of(latency))
        : of(LinkFaults.SLOW, shape.word(), TimeText.of(latency), TimeText.of(jitter));
  }

  /**
   * Returns a fault that limits the bandwidth of the links that {@code shape} selects. In plan text
   * and in verdicts it is called {@code narrow}.
   *
   * @throws IllegalArgumentException if {@code bytesPerSecond} is not positive
   */
  public static Fault limitBandwidth(Shape shape, long bytesPerSecond) {
    var width = new Narrowed(bytesPerSecond).bytesPerSecond() + " bytes/s";
    return of(LinkFaults.NARROW, shape.word(), width);
  }

  /**
   * Returns a fault that resets existing and new connections on the links that {@code shape}
   * selects, until it is healed.
   */
  public static Fault reset(Shape shape) {
    return of(LinkFaults.RESET, shape.word());
  }

  /**
   * Returns a fault that delivers requests, but loses some of their responses and resets those
   * connections. It works for any protocol in which the side that connects sends requests. HTTP/2
   * and gRPC lose only the stream of the request.
   *
   * <p>The fault is confirmed if a response was discarded. An HTTP/2 stream gets {@code RST_STREAM}
   * with {@code INTERNAL_ERROR}, which gRPC reports as {@code INTERNAL}. A streaming call can fail
   * at the first response after each message of the client; the later messages of a server stream
   * pass.
   *
   * @param probability the share of the responses that are lost; keep it low, such as 0.1, to reach
   *     the last statement of a transaction
   */
  public static Fault loseResponses(Shape shape, double probability) {
    return of(ConnectionFaults.LOSE_RESPONSES, shape.word(), Double.toString(probability), "reset");
  }

  /**
   * Returns a fault that delivers requests, but loses some of their responses and leaves those
   * connections open, so that the client keeps waiting. It is like {@link #loseResponses}, but each
   * affected connection stays {@linkplain #silence silent} instead of being reset.
   *
   * @param probability the share of the responses that are lost
   */
  public static Fault loseResponsesSilently(Shape shape, double probability) {
    return of(
        ConnectionFaults.LOSE_RESPONSES, shape.word(), Double.toString(probability), "silence");
  }

  /**
   * Returns a fault that resets the open connections once, as a load balancer does when it
   * restarts. Unlike under {@link #reset}, new connections work at once. If no connection is open,
   * that of the next request is reset.
   *
   * <p>The fault is confirmed if a connection was reset.
   */
  public static Fault disconnect(Shape shape) {
    return of(ConnectionFaults.DISCONNECT, shape.word());
  }

  /**
   * Returns a fault that makes the open connections forward nothing ever again, without closing
   * them, as a failover or a NAT timeout does. New connections work. No heal ends the silence: only
   * the side that connected can, by closing the connection. If that side keeps no connection open
   * between requests, its next one is silenced. For a process on Linux, its packets are dropped
   * too, so that TCP keep-alive and {@code TCP_USER_TIMEOUT} detect the silence.
   *
   * <p>The fault is confirmed if a silenced connection carried data before the heal. When the
   * client closes its end, the proxy closes the server's end, which releases that session's locks.
   *
   * <p>Packets are dropped from the moment at which the client has acknowledged the last response.
   * That needs no root, but the kernel module {@code tcp_diag}. The JDK warns once about native
   * access at the first silence, unless the test's JVM has {@code
   * --enable-native-access=ALL-UNNAMED}.
   *
   * <p>If a silenced request outlasts the recovery time, Ordeal ends its connection, and compares
   * thread dumps from before and after:
   *
   * <ul>
   *   <li>It is a {@code hung-call} if a thread that was blocked in a call continues, and was in an
   *       SQL driver or closes the connection. If the threads are unknown, it suffices that the
   *       client closes a connection of SQL, MongoDB or HTTP/1.1.
   *   <li>It is no hang if the client does not react. Nor is it one if no thread waited, and the
   *       protocol lets a client time out and keep its connection, as Redis and HTTP/2 do. Only its
   *       missing effects then reveal an asynchronous call without a timeout.
   *   <li>Anything else is the finding {@code connections-hung}.
   * </ul>
   *
   * <p>Threads are known for a JVM of version 11 or later that Ordeal starts on Linux, unless it
   * uses virtual threads.
   *
   * <p>An HTTP or gRPC request counts as a long poll, and so never as a {@code hung-call}, if the
   * previous response to the same request took at least 5 s. If other such requests got prompt
   * responses meanwhile, Ordeal cannot tell which ones are polls, and a hang is only inconclusive.
   */
  public static Fault silence(Shape shape) {
    return of(ConnectionFaults.SILENCE, shape.word());
  }

  /**
   * Returns a fault that discards only the next request of each HTTP/2 or gRPC connection, and acts
   * like {@link #silence} for other protocols. A request timeout is thus enough to recover, whereas
   * an HTTP/2 client escapes a silent connection only with keep-alive pings. Streaming gRPC calls
   * without a deadline are spared.
   *
   * <p>A discarded HTTP/2 request confirms the fault too. This fault and {@link
   * #loseResponsesSilently} take a gRPC call without a deadline only if its method is known to be
   * unary: an earlier call succeeded with one message in each direction, and none had more.
   */
  public static Fault silenceRequests(Shape shape) {
    return of(ConnectionFaults.SILENCE, shape.word(), "requests");
  }

  /**
   * Returns a fault that responds to HTTP requests with an error, and does not deliver them. A gRPC
   * call gets the corresponding status code, such as {@code UNAVAILABLE} for 503.
   *
   * <p>The fault is confirmed if an error was returned. It also affects keep-alive connections that
   * were opened before it, and leaves them usable. It handles {@code Content-Length}, chunked
   * bodies, {@code HEAD}, {@code Expect: 100-continue} and pipelining. A 429 has {@code
   * Retry-After: 1}, and an HTTP/2 error has no body. For gRPC, as in {@code google.rpc.Code}, 429
   * is {@code RESOURCE_EXHAUSTED}, 500 {@code INTERNAL} and 504 {@code DEADLINE_EXCEEDED}.
   *
   * <p>HTTP/1.0 requests and WebSocket messages pass unchanged.
   *
   * @param status from 400 to 599
   * @param probability the share of the requests that fail
   */
  public static Fault httpErrorBefore(Shape shape, int status, double probability) {
    return of(ConnectionFaults.HTTP_ERROR, shape.word(), "" + status, "before", "" + probability);
  }

  /**
   * Returns a fault that delivers HTTP requests, and replaces their responses with an error. A gRPC
   * call gets the corresponding status code, such as {@code UNAVAILABLE} for 503.
   *
   * <p>The details of {@link #httpErrorBefore} apply.
   *
   * @param status from 400 to 599
   * @param probability the share of the requests that fail
   */
  public static Fault httpErrorAfter(Shape shape, int status, double probability) {
    return of(ConnectionFaults.HTTP_ERROR, shape.word(), "" + status, "after", "" + probability);
  }

  /**
   * Returns a fault that holds requests back in the proxy, and delivers them in order when it is
   * healed. Later data on the same connection waits behind them. If the client closes the
   * connection or dies meanwhile, they are never delivered.
   *
   * <p>The fault is confirmed if a request was held. Of several holds, the newest takes a request.
   * A link holds at most 32 MiB, and resets a connection that exceeds this.
   */
  public static Fault holdRequests(Shape shape) {
    return of(ConnectionFaults.HOLD, shape.word(), "requests");
  }

  /**
   * Returns a fault that delivers requests, but holds their responses back in the proxy until it is
   * healed. Otherwise it is like {@link #holdRequests}.
   */
  public static Fault holdResponses(Shape shape) {
    return of(ConnectionFaults.HOLD, shape.word(), "responses");
  }

  /**
   * Returns a fault that holds requests back as {@link #holdRequests} does, but delivers them at
   * its heal even if their client has closed the connection. The server thus gets an old request
   * after newer ones. The fault is confirmed if a client has given up in that way.
   *
   * <p>If the clients usually half-close their connection while they wait for the response to such
   * a request, only a reset counts as giving up.
   */
  public static Fault deliverLate(Shape shape) {
    return of(ConnectionFaults.DELIVER_LATE, shape.word());
  }

  /**
   * Returns a copy of this fault that affects only the requests with a name. A {@link #disconnect}
   * then resets the connection, or the HTTP/2 stream, instead of delivering such a request.
   *
   * <p>A segment of a key or path that is a plain word stays in the name, until more than 12
   * different ones have occurred in its place, or 48 for tables and at the start of a key. {@code
   * X} then stands for the rest. The name {@code any request} matches all requests but handshakes,
   * in every protocol.
   *
   * <p>The name of an SQL commit lists at most three writes, in alphabetical order, and then ends
   * as in {@code and 2 more}. A name with only the transaction's last write, such as {@code COMMIT
   * after UPDATE stock}, matches too, unless it is the full name of another commit.
   *
   * @param name such as {@code COMMIT after INSERT orders}, {@code HSET order:N} or {@code POST
   *     /charges/N}; a fault whose name matches nothing reports the names on its links
   * @throws IllegalStateException unless this is a hold, a disconnect, a loss of responses or an
   *     HTTP error
   */
  public Fault atRequest(String name) {
    return with(ConnectionFaults.REQUEST, name);
  }

  /**
   * Returns a copy of this fault whose injections each affect at most so many requests, responses
   * or connections on each link, or so many files of each node.
   *
   * @throws IllegalArgumentException if {@code count} is not positive
   * @throws IllegalStateException unless this fault damages files, or {@link #atRequest} applies
   */
  public Fault atMost(int count) {
    return with(ConnectionFaults.COUNT, Integer.toString(count));
  }

  private Fault with(String key, String value) {
    boolean limitsFiles = key.equals(ConnectionFaults.COUNT) && aim.containsKey("files");
    if (!limitsFiles
        && FaultKinds.find(inject).flatMap(kind -> kind.key(ConnectionFaults.REQUEST)).isEmpty()) {
      throw new IllegalStateException(
          "only hold, disconnect, lose-responses and http-error can select requests, but the fault"
              + " was "
              + inject);
    }
    var more = new LinkedHashMap<>(aim);
    more.put(key, value);
    return new Fault(inject, heal, more);
  }

  /**
   * Returns a fault that imitates the failover of a database with one node: the open connections
   * become read-only if {@code old} is {@code READ_ONLY}, and are closed if it is {@code GONE}, so
   * that the client must reconnect. With {@link Failover#GONE}, the service's name also gets a new
   * address. No data is lost.
   *
   * @param old what becomes of the old primary
   */
  public static Fault failover(Targets targets, Failover old) {
    return of(FailoverFault.FAILOVER, targets.word(), old == Failover.GONE ? "gone" : "read-only");
  }

  /**
   * Returns a fault that makes one I/O call in a Java node throw a realistic exception, such as an
   * {@code SQLException} from {@code Connection.commit}. It affects the call that a {@linkplain
   * Trigger#reaches trigger at a point} waits for, and must follow that trigger without a delay.
   *
   * <p>The call's connection is then unusable, as after a real failure.
   *
   * <p>A socket or file call can throw only before its effect. A JDBC call or a request of the
   * JDK's HTTP client can also throw after it. No exception can be injected into the JDBC calls of
   * an embedded database, {@code File.renameTo}, {@code File.delete}, or a method of the
   * application.
   */
  public static Fault failCall() {
    return of(CallFaults.FAIL, Targets.it().word());
  }

  /**
   * Returns a fault that blocks one I/O call in a Java node until it is healed, while the node's
   * other threads run. It affects the call that a {@linkplain Trigger#reaches trigger at a point}
   * waits for, and must follow that trigger without a delay.
   */
  public static Fault delayCall() {
    return of(CallFaults.DELAY, Targets.it().word());
  }

  /**
   * Returns a fault that drops each message of a type with the given probability. It works only
   * between simulated nodes.
   *
   * @param type the value of the message's field {@code type}, or {@code *} for all messages
   * @param probability the share of the messages that are dropped
   */
  public static Fault dropMessages(Shape shape, String type, double probability) {
    return of(MessageFaults.DROP, shape.word(), type, Double.toString(probability));
  }

  /**
   * Returns a fault that replays old messages: after each message of a type, with the given
   * probability, it also delivers a copy of an earlier one of that type on the same link. It works
   * only between simulated nodes.
   *
   * <p>A stale response thus arrives when a response is expected.
   *
   * @param type the value of the message's field {@code type}, or {@code *} for all messages
   * @param probability the share of the messages that a copy follows
   */
  public static Fault repeatMessages(Shape shape, String type, double probability) {
    return of(MessageFaults.REPEAT, shape.word(), type, Double.toString(probability));
  }

  /**
   * Returns a fault that delays each message of a type by an exponentially distributed time, so
   * that messages are reordered. It works only between simulated nodes.
   *
   * @param type the value of the message's field {@code type}, or {@code *} for all messages
   * @param mean the average delay of a message
   */
  public static Fault delayMessages(Shape shape, String type, Duration mean) {
    return of(MessageFaults.DELAY, shape.word(), type, TimeText.of(mean));
  }

  /**
   * Returns a fault that holds back all messages of a type, and sends them when it is healed. It
   * works only between simulated nodes.
   *
   * @param type the value of the message's field {@code type}, or {@code *} for all messages
   */
  public static Fault holdMessages(Shape shape, String type) {
    return of(MessageFaults.HOLD, shape.word(), type);
  }

  /**
   * Returns a fault that holds back the next {@code count} messages of a type, and sends them when
   * it is healed. It works only between simulated nodes.
   *
   * @param type the value of the message's field {@code type}, or {@code *} for all messages
   */
  public static Fault holdMessages(Shape shape, String type, int count) {
    return of(MessageFaults.HOLD, shape.word(), type, Integer.toString(count));
  }

  /**
   * Returns a copy of this network fault that counts as having taken effect as soon as a probe
   * observes it, even if the system sends no traffic over the affected links. By default, a network
   * fault is confirmed only if the system itself also used one of the affected links, shortly
   * before or during the fault.
   *
   * <p>Probe traffic does not count. Real nodes and clients may use a link only once, to discover
   * another address. For a fault in the first 3 s of a run, earlier traffic therefore counts only
   * if the link is used again: during the fault, or within 1 s after the heal, which waits for that
   * traffic. A reset or a refusing partition also accepts new traffic in a wait of up to 250 ms
   * before its injection.
   *
   * @throws IllegalStateException if this is not a network fault
   */
  public Fault withoutTraffic() {
    if (!aim.containsKey(Parameters.SHAPE)) {
      throw new IllegalStateException(
          "withoutTraffic() applies only to network faults, but the fault was " + inject);
    }
    var more = new LinkedHashMap<>(aim);
    more.put(LinkFaults.TRAFFIC, LinkFaults.NONE);
    return new Fault(inject, heal, more);
  }

  /**
   * Returns a fault that kills the target nodes immediately. The heal restarts them with their
   * durable data.
   *
   * <p>The fault is confirmed if the nodes are down.
   */
  public static Fault kill(Targets targets) {
    return of(ProcessFaults.KILL, targets.word());
  }

  /**
   * Returns a fault that shuts the target nodes down gracefully, as SIGTERM does. The heal restarts
   * them.
   *
   * <p>A node has 10 s to exit, and the fault is not confirmed if one has to be killed. A container
   * gets its image's stop signal. PostgreSQL gets SIGINT, as a process or a container, because
   * SIGTERM makes it wait for its clients.
   */
  public static Fault stop(Targets targets) {
    return of(ProcessFaults.STOP, targets.word());
  }

  /**
   * Returns a fault that kills the target nodes and restarts them immediately, without waiting for
   * the heal.
   */
  public static Fault bounce(Targets targets) {
    return of(RestartFaults.BOUNCE, targets.word());
  }

  /**
   * Returns a fault that kills the target nodes, restarts them, and kills them again as soon as
   * they are up, until it is healed.
   */
  public static Fault crashLoop(Targets targets) {
    return of(RestartFaults.CRASH_LOOP, targets.word());
  }

  /**
   * Returns a fault that gracefully restarts the target nodes one at a time. Each node is stopped
   * once the previous one responds again. The heal skips the remaining nodes.
   *
   * <p>Each node is shut down as by {@link #stop}.
   */
  public static Fault rollingRestart(Targets targets) {
    return of(RestartFaults.ROLLING_RESTART, targets.word());
  }

  /**
   * Returns a rolling deployment as in Kubernetes: one target node after another gets SIGTERM, is
   * killed if it still runs after 30 s, and starts again.
   */
  public static Fault deploy(Targets targets) {
    return of(Deployment.DEPLOY, targets.word());
  }

  /**
   * Returns a rolling deployment: one target node after another gets SIGTERM, is killed if it still
   * runs after {@code grace}, and starts again. Each node waits until the previous one is ready.
   * The injection lasts until the last node is ready, or until one fails to start.
   *
   * <p>The fault is confirmed if each node was seen to be down. The signals are those of {@link
   * #stop}, and containers round the grace period up to seconds.
   *
   * @throws IllegalArgumentException if {@code grace} is negative or longer than 5 min
   */
  public static Fault deploy(Targets targets, Duration grace) {
    return of(Deployment.DEPLOY, targets.word(), SignedTime.of(grace));
  }

  /**
   * Returns a {@linkplain #deploy(Targets, Duration) rolling deployment} that restarts each target
   * node with the given version of its service, which the heal does not roll back.
   *
   * @param version a name declared with {@code Service.version}, or {@code initial} to roll back
   */
  public static Fault deploy(Targets targets, Duration grace, String version) {
    return of(Deployment.DEPLOY, targets.word(), SignedTime.of(grace), version);
  }

  /** Returns a power loss of all nodes; see {@link #powerLoss(Targets)}. */
  public static Fault powerLoss() {
    return powerLoss(Targets.all());
  }

  /**
   * Returns a power loss: the target nodes are killed simultaneously and lose the writes that they
   * had not synced with fsync. On a backend without disk faults, this is a plain kill. The heal
   * restarts the nodes.
   *
   * <p>The fault is confirmed if the nodes are down and each disk recorded the power loss, even if
   * it had no unsynced data.
   */
  public static Fault powerLoss(Targets targets) {
    return of(PowerFaults.POWER_LOSS, targets.word());
  }

  /**
   * Returns a fault that simulates a power loss in the middle of a write. Each file keeps the first
   * few of its unsynced writes and only part of the following write. The heal restarts the nodes.
   * The fault is confirmed only if a write was torn, which requires unsynced data.
   */
  public static Fault tornWrite(Targets targets) {
    return of(PowerFaults.TORN_WRITE, targets.word());
  }

  /**
   * Returns a fault that kills the target nodes simultaneously and erases their data. The heal
   * restarts them with empty disks. The fault is confirmed only if the nodes had data to lose.
   */
  public static Fault loseDisk(Targets targets) {
    return of(LostDisks.LOSE_DISK, targets.word());
  }

  /**
   * Returns a fault that kills the target nodes and damages every matching file, by flipping one
   * bit in as many of its written bytes as {@code bytes} specifies. The heal starts the nodes, and
   * repairs nothing. A damaged node may refuse to start, or exit later. The fault is confirmed if a
   * file has changed.
   *
   * @param files a {@linkplain java.nio.file.FileSystem#getPathMatcher glob} for paths relative to
   *     the data folder, such as {@code wal/*.log}; in a simulation, for the keys of records
   * @throws IllegalArgumentException if the glob is invalid, or {@code bytes} is not positive
   */
  public static Fault corruptFile(Targets targets, String files, int bytes) {
    return of(FileFaults.CORRUPT_FILE, targets.word(), files, Integer.toString(bytes));
  }

  /**
   * Returns a fault that kills the target nodes and cuts every matching file at a random offset
   * within its written data. The glob and the heal are as for {@link #corruptFile}.
   */
  public static Fault truncateFile(Targets targets, String files) {
    return of(FileFaults.TRUNCATE_FILE, targets.word(), files);
  }

  /**
   * Returns a fault that kills the target nodes and deletes every matching file. The glob and the
   * heal are as for {@link #corruptFile}.
   */
  public static Fault deleteFile(Targets targets, String files) {
    return of(FileFaults.DELETE_FILE, targets.word(), files);
  }

  /**
   * Returns a fault that copies every matching file, and at its heal kills the target nodes and
   * restarts them with those outdated copies. The nodes keep running until the heal. The fault is
   * confirmed if a file had changed meanwhile. The glob is as for {@link #corruptFile}.
   */
  public static Fault revertFile(Targets targets, String files) {
    return of(FileFaults.REVERT_FILE, targets.word(), files);
  }

  /**
   * Returns a fault that corrupts {@code count} bytes of each target node's durable data until it
   * is healed. The fault is confirmed if a node reads a corrupted byte. Most systems read their
   * files only at startup, so combine this fault with a kill. A node that cannot start on the
   * corrupted data is restarted by the heal.
   *
   * @throws IllegalArgumentException if {@code count} is not positive
   */
  public static Fault flipBytes(Targets targets, int count) {
    if (count < 1) {
      throw new IllegalArgumentException(
          "the count of bytes to flip must be positive, but was " + count);
    }
    return of(DiskFaults.FLIP_BYTES, targets.word(), "" + count);
  }

  /**
   * Returns a fault that makes the disks of the target nodes reject writes that need more space.
   * The heal restarts nodes that exited as a result. The fault is confirmed if a write was
   * rejected.
   */
  public static Fault fullDisk(Targets targets) {
    return of(DiskFaults.FULL_DISK, targets.word());
  }

  /**
   * Returns a fault that adds {@code time} to every fsync on the target nodes. The fault is
   * confirmed if a node called fsync while it was active.
   *
   * @throws IllegalArgumentException if {@code time} is not positive
   */
  public static Fault slowSync(Targets targets, Duration time) {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("the fsync delay must be positive, but was " + time);
    }
    return of(DiskFaults.SLOW_SYNC, targets.word(), TimeText.of(time));
  }

  /**
   * Returns a fault that makes every fsync on the target nodes fail and discard the unsynced data.
   * The heal restarts nodes that exited as a result. The fault is confirmed if an fsync failed.
   */
  public static Fault failSync(Targets targets) {
    return of(DiskFaults.FAIL_SYNC, targets.word());
  }

  /**
   * Returns a fault that suspends the target nodes until it is healed. Their connections stay open.
   */
  public static Fault pause(Targets targets) {
    return of(ProcessFaults.PAUSE, targets.word());
  }

  /**
   * Returns a fault that limits each target node to a share of one CPU.
   *
   * <p>The fault is confirmed if the node responds more slowly than before, or the kernel throttles
   * it.
   *
   * @param share the share of CPU time; 0.05 makes a node about twenty times slower
   * @throws IllegalArgumentException if {@code share} is not strictly between 0 and 1
   */
  public static Fault starveCpu(Targets targets, double share) {
    if (!(share > 0 && share < 1)) {
      throw new IllegalArgumentException(
          "the CPU share must be greater than 0 and less than 1, but was " + share);
    }
    return of(StarvationFaults.STARVE_CPU, targets.word(), Double.toString(share));
  }

  /**
   * Returns a fault that limits the memory of each target node to its current usage plus {@code
   * mebibytes} MiB.
   *
   * <p>The fault is confirmed if the node uses three quarters of the margin, is throttled by the
   * kernel, stops responding when the limit is set, or dies. Its usage is sampled every 100 ms
   * until the heal, so a shorter peak can be missed. If a node never reaches its limit, lower the
   * limit, add load, or let the fault last longer.
   *
   * @param mebibytes the margin in MiB
   * @throws IllegalArgumentException if {@code mebibytes} is negative
   */
  public static Fault starveMemory(Targets targets, int mebibytes) {
    return of(
        StarvationFaults.STARVE_MEMORY,
        targets.word(),
        notNegative("mebibytes", mebibytes) + "MiB");
  }

  /**
   * Returns a fault that limits how many more files and connections each target node can open.
   *
   * <p>The fault is confirmed in the same way as {@link #starveMemory}.
   *
   * @param more the number of additional file descriptors; with 0, a node cannot accept a
   *     connection
   * @throws IllegalArgumentException if {@code more} is negative
   */
  public static Fault starveFiles(Targets targets, int more) {
    return of(StarvationFaults.STARVE_FILES, targets.word(), "" + notNegative("more", more));
  }

  /**
   * Returns a fault that stalls all threads in the JVMs of the target nodes, like a long garbage
   * collection pause. The processes stay alive and their connections stay open.
   *
   * <p>The fault is confirmed if the node responded before, and now either does not respond, or
   * takes longer than before by at least half of {@code time}.
   *
   * @param time the length of the stall, truncated to milliseconds; an earlier heal ends it sooner
   */
  public static Fault stall(Targets targets, Duration time) {
    return of(JvmFaults.STALL, targets.word(), time.toMillis() + " ms");
  }

  /**
   * Returns a fault that keeps the JVM heaps of the target nodes full, so that allocations fail
   * until it is healed.
   *
   * <p>The fault is confirmed if the heap is full, and was not full before.
   */
  public static Fault exhaustHeap(Targets targets) {
    return of(JvmFaults.EXHAUST_HEAP, targets.word());
  }

  /**
   * Returns a clock skew fault that shifts the wall clocks of the target nodes by a fixed offset.
   * The heal restores the correct time. Monotonic clocks are not affected.
   *
   * <p>A clock fault is confirmed by reading the node's clock before and after the injection. If a
   * real node does not report its own time, Ordeal runs {@code date} under the same libfaketime
   * settings, provided that the server process is known to use the library.
   *
   * <p>Without {@code withClocks()}, the Java agent skews a JVM's clock. That changes {@code
   * System.currentTimeMillis}, {@code java.time}, {@code Date} and {@code Calendar}. It does not
   * affect native code, the timestamps of files, a thread that waits until an absolute deadline,
   * child processes, or a call of {@code System.currentTimeMillis} by reflection.
   *
   * @param offset the shift; a negative offset sets the clocks back
   * @throws IllegalArgumentException if {@code offset} is zero
   */
  public static Fault bumpClock(Targets targets, Duration offset) {
    return of(ClockFaults.BUMP_CLOCK, targets.word(), SignedTime.of(notZero(offset)));
  }

  /**
   * Returns a fault that makes the wall clocks of the target nodes jump every {@code interval},
   * back and forth between the correct time and that time plus {@code offset}.
   *
   * @param interval the time between two jumps
   * @throws IllegalArgumentException if {@code offset} is zero, or {@code interval} is less than 1
   *     ms
   */
  public static Fault strobeClock(Targets targets, Duration offset, Duration interval) {
    if (interval.isNegative() || interval.toMillis() < 1) {
      throw new IllegalArgumentException("interval must be at least 1 ms, but was " + interval);
    }
    return of(
        ClockFaults.STROBE_CLOCK,
        targets.word(),
        SignedTime.of(notZero(offset)),
        TimeText.of(interval));
  }

  /**
   * Returns a clock drift fault that makes the wall clocks of the target nodes run too fast or too
   * slow. The heal restores the correct time.
   *
   * @param rate the clock's seconds per true second; at 1.5, a clock gains half a second every
   *     second
   * @throws IllegalArgumentException if {@code rate} is 1, or is not between 0.01 and 100
   */
  public static Fault skewClock(Targets targets, double rate) {
    if (!(rate >= 0.01 && rate <= 100) || rate == 1) {
      throw new IllegalArgumentException(
          "rate must be between 0.01 and 100 and not 1, but was " + rate);
    }
    return of(ClockFaults.SKEW_CLOCK, targets.word(), Double.toString(rate));
  }

  private static Duration notZero(Duration time) {
    if (time.isZero()) {
      throw new IllegalArgumentException("offset must not be zero");
    }
    return time;
  }

  private static int notNegative(String name, int left) {
    if (left < 0) {
      throw new IllegalArgumentException(name + " must not be negative, but was " + left);
    }
    return left;
  }

  /**
   * Returns a fault that removes the target nodes from the cluster's membership while their
   * processes keep running. The heal adds them again. Requires {@link
   * dev.ordeal.harness.cluster.Membership}.
   *
   * <p>In simulation, virtual time passes during a membership change. Responses that clients
   * receive meanwhile are recorded when the change is over.
   */
  public static Fault leave(Targets targets) {
    return of(MembershipFaults.LEAVE, targets.word());
  }

  /**
   * Returns a fault that makes the target nodes join the cluster. Targets that are already members
   * are not affected. The heal removes the added nodes again.
   */
  public static Fault join(Targets targets) {
    return of(MembershipFaults.JOIN, targets.word());
  }

  /**
   * Returns a fault that removes the target nodes from the cluster's membership, kills them and
   * erases their data. The heal starts empty nodes in their place and adds them as members.
   */
  public static Fault replace(Targets targets) {
    return of(MembershipFaults.REPLACE, targets.word());
  }

  /**
   * Returns a fault that applies a {@link CustomFault}, whose injection and heal you have written,
   * to the target nodes. Register {@code definition} with {@link
   * dev.ordeal.harness.cluster.Backend#withFault} too. In plan text, the fault is {@code
   * custom/name targets}.
   */
  public static Fault custom(CustomFault definition, Targets targets) {
    return of(CustomMechanism.kind(definition.name()), targets.word());
  }

  /**
   * Returns a plan that injects this fault once per period. By default, the first injection comes
   * after half a period, and each lasts half a period.
   *
   * @throws IllegalArgumentException if {@code period} is not positive
   */
  public Cycle every(Duration period) {
    return Plan.of(this).every(period);
  }

  /**
   * Returns a plan that injects this fault at random times. By default, it lasts 1 s on average.
   *
   * @param meanGap the mean time from a heal to the next injection
   * @throws IllegalArgumentException if {@code meanGap} is less than 1 ms
   */
  public Cycle poisson(Duration meanGap) {
    return Plan.of(this).poisson(meanGap);
  }

  /**
   * Returns a plan that injects this fault once, as soon as the plan starts, and heals it after the
   * given time.
   *
   * @throws IllegalArgumentException if {@code lasting} is negative
   */
  public Cycle once(Duration lasting) {
    return Plan.of(this).once(lasting);
  }

  /**
   * Returns this fault as plan text, such as {@code pause minority} or {@code partition halves
   * blackhole}.
   */
  @Override
  public String words() {
    return FaultText.words(this);
  }

  @Override
  public List<Fault> faults() {
    return List.of(this);
  }

  @Override
  public Fault pick(long turn, RandomGenerator random, List<String> nodes) {
    return this;
  }

  /** Returns whether this fault can be applied to one node at a time. */
  boolean isOfNodes() {
    String targets = aim.get(Parameters.TARGETS);
    return targets != null ? !targets.equals("leader") : isIsolation();
  }

  private boolean isIsolation() {
    return Shape.ISOLATE_ONE.word().equals(aim.get(Parameters.SHAPE));
  }

  /** Returns whether the nodes that this fault goes through are fixed, and not chosen at random. */
  boolean goesThroughAll() {
    String targets = aim.get(Parameters.TARGETS);
    return targets == null
        ? isIsolation()
        : targets.equals("all") || isOfNodes() && Targets.of(targets) instanceof Targets.Named;
  }

  /**
   * Returns the names of this fault's target nodes, in the cluster's order. It is used by plans
   * that apply the fault to one node at a time ({@code Plan.rolling} and {@code Plan.swizzle}).
   *
   * @param nodes the names of the cluster's nodes
   * @param random chooses the nodes if the targets are a share of the cluster, such as a minority
   */
  public List<String> names(List<String> nodes, RandomGenerator random) {
    String targets = aim.get(Parameters.TARGETS);
    return targets == null ? nodes : Targets.of(targets).among(nodes, random);
  }

  /**
   * Returns a copy of this fault that targets only the given node. For a network fault, the copy
   * affects the links between that node and all others.
   */
  public Fault on(String node) {
    var one = new LinkedHashMap<>(aim);
    if (aim.containsKey(Parameters.TARGETS)) {
      one.put(Parameters.TARGETS, node);
    } else {
      one.put(Parameters.SHAPE, Shape.apart(node).word());
    }
    return new Fault(inject, heal, one);
  }
}
