package dev.ordeal.systems.backup;

import dev.ordeal.systems.consensus.CasPaxos;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.replicated.Applier;
import dev.ordeal.systems.replicated.Ask;
import dev.ordeal.systems.replicated.Failover;
import dev.ordeal.systems.replicated.LogReceiver;
import dev.ordeal.systems.replicated.Members;
import dev.ordeal.systems.replicated.ReplicatedLog;
import dev.ordeal.systems.replicated.Silence;
import dev.ordeal.systems.replicated.StoreNode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Correct primary-backup replication, after Lin et al., PacificA: Replication in Log-Based
 * Distributed Storage Systems (MSR-TR-2008-25). A view names the primary and its backups, which
 * together are its members. A write is durable on all members before it is acknowledged, so any
 * member can take over. Views are numbered, and a majority of all nodes chooses the next view.
 *
 * <p>A replaced primary cannot continue. Its successor was a member of its view and now rejects
 * messages from older views, and without that member the old primary can complete neither writes
 * nor reads. A node that was removed receives the log, and becomes a member again once it has
 * caught up.
 */
final class ViewedBackup extends StoreNode implements Primary.Node {
  private static final String RECORD = "latest-view";

  /** The number of log entries after which a snapshot replaces them. */
  private static final int SNAPSHOT_AFTER = 1_000;

  private final Timings timings;
  private @Nullable View view;
  private @Nullable ViewRegister views;
  private @Nullable ReplicatedLog log;
  private @Nullable Applier applier;
  private @Nullable LogReceiver receiver;
  private @Nullable Primary leaderState;
  private @Nullable Failover failover;
  private @Nullable Silence silence;

  ViewedBackup(Timings timings) {
    super(timings.agentTimeouts());
    this.timings = timings;
  }

  @Override
  protected void assemble() {
    List<String> nodes = host().nodes();
    var first = new View(1, nodes.get(0), nodes);
    view = storage().read(RECORD).map(View::of).orElse(first);
    views =
        new ViewRegister(
            new CasPaxos(host(), storage(), timings.timeout(), timings.heartbeat()), first);
    log = new ReplicatedLog(storage(), host().random(), new Members(nodes));
    applier = new Applier(log, SNAPSHOT_AFTER);
    applier.listener((index, response) -> {
      if (leaderState != null) {
        leaderState.applied(index, response);
      }
    });
    failover = new Failover(host());
    receiver = new LogReceiver(log, applier, this::respond);
    silence = new Silence(host(), timings.suspect(), this::missPrimary);
    silence.watch();
  }

  @Override
  public View view() {
    return started(view);
  }

  /**
   * Responds to a primary once all local writes are durable, because the primary relies on them.
   */
  private void respond(String primary, Map<String, @Nullable Object> body) {
    Map<String, @Nullable Object> inView = inView(body);
    storage().whenDurable(() -> send(primary, inView));
  }

  private Map<String, @Nullable Object> inView(Map<String, @Nullable Object> body) {
    return Bodies.with(body, "view", view().body());
  }

  @Override
  public void sendInView(String node, Map<String, @Nullable Object> body) {
    send(node, inView(body));
  }

  private void missPrimary(long lastContact) {
    if (leaderState == null) {
      started(failover).suspects(lastContact);
      started(views).replace(view().number(), this::withoutPrimary, this::adopt);
    }
  }

  /**
   * Returns the view in which this node takes over. A restarted primary also starts a new view: it
   * has forgotten which nodes it proposed to add, and a new view number invalidates those
   * proposals.
   */
  private View withoutPrimary(View latest) {
    String self = host().name();
    if (!latest.members().contains(self)) {
      return latest;
    }
    List<String> others =
        latest.members().stream()
            .filter(member -> member.equals(self) || !member.equals(latest.primary()))
            .toList();
    return latest.next(self, others);
  }

  @Override
  public void propose(List<String> members) {
    started(views)
        .replace(view().number(), latest -> latest.next(host().name(), members), this::adopt);
  }

  /** Adopts a newer view. The node acts in the view only after the view is durable. */
  private void adopt(View latest) {
    if (latest.number() <= view().number()) {
      return;
    }
    storage().write(RECORD, latest.body());
    boolean isMine = latest.primary().equals(host().name());
    if (leaderState != null && isMine) {
      storage().whenDurable(() -> proceed(latest));
      return;
    }
    view = latest;
    if (leaderState != null) {
      leaderState.end();
      leaderState = null;
    }
    started(silence).heard();
    if (isMine) {
      storage().whenDurable(() -> lead(latest));
    } else {
      follow(latest.primary());
    }
  }

  private void proceed(View latest) {
    if (leaderState != null && latest.number() > view().number()) {
      view = latest;
      leaderState.proceed();
    }
  }

  private void lead(View mine) {
    if (mine.equals(view) && leaderState == null) {
      started(failover).isChosen();
      leaderState =
          new Primary(
              host(), storage(), started(log), started(applier), timings, started(failover), this);
      follow(host().name());
    }
  }

  @Override
  protected boolean take(Ask forwarded, Map<String, @Nullable Object> body) {
    if (leaderState != null) {
      leaderState.take(forwarded, body);
    }
    return leaderState != null;
  }

  @Override
  protected void fromServer(String src, Map<String, @Nullable Object> body) {
    if (!body.containsKey("view")) {
      started(views).receive(src, body);
      return;
    }
    View theirs = View.of(Bodies.fields(body, "view"));
    adopt(theirs);
    switch (Bodies.type(body)) {
      case "append", "install" -> {
        if (theirs.number() < view().number()) {
          respond(src, Bodies.of("type", "outdated"));
        } else {
          fromPrimary(src, body);
        }
      }
      case "appended", "received" -> {
        if (leaderState != null) {
          leaderState.onResponse(src, theirs.number(), body);
        }
      }
      default -> {}
    }
  }

  private void fromPrimary(String src, Map<String, @Nullable Object> body) {
    started(silence).heard();
    follow(src);
    if (Bodies.type(body).equals("append")) {
      started(receiver).append(src, body);
    } else {
      started(receiver).install(src, body);
    }
  }

  @Override
  protected boolean isLeader() {
    return leaderState != null;
  }
}
