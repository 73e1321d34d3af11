package dev.ordeal.systems.ring;

import dev.ordeal.systems.consensus.CasPaxos;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.service.KeyFields;
import dev.ordeal.systems.service.PeerCalls;
import dev.ordeal.systems.service.Request;
import dev.ordeal.systems.service.ServiceNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all hash-ring variants. It dispatches client requests and repairs replicas that
 * have diverged. It also keeps the ring's membership view, changes that view and spreads it by
 * gossip. Any node can coordinate any request, whether or not it is a member of the ring.
 */
abstract class RingNode extends ServiceNode {
  private static final String INCARNATION = "life";

  private final RingOptions options;
  private final List<Runnable> early = new ArrayList<>();
  private boolean ready;
  private @Nullable CasPaxos registers;
  private @Nullable Views views;
  private @Nullable Gossip gossip;
  private @Nullable PeerCalls calls;
  private @Nullable KeyStore store;
  private @Nullable IdSource ids;
  private @Nullable Placement placement;
  private @Nullable AntiEntropy entropy;

  RingNode(RingOptions options) {
    this.options = options;
  }

  @Override
  protected final void begin() {
    long incarnation = storage().next(INCARNATION);
    ids = new IdSource(host().nodes().indexOf(host().name()), incarnation);
    calls = new PeerCalls(host(), this::send, this::fellSilent, options.retry(), incarnation << 40);
    registers = new CasPaxos(host(), storage(), options.timeout(), options.retry());
    store = new KeyStore(storage(), "key");
    views = new Views(host(), storage(), registers, options.members(), this::follow);
    gossip = new Gossip(host(), views, options.gossip());
    placement = place(views.current());
    entropy = new AntiEntropy(host(), new Kept(), options.repair(), this::mayRepair);
    assemble();
    storage().whenDurable(this::resume);
  }

  private void resume() {
    ready = true;
    early.forEach(Runnable::run);
    early.clear();
    enter(view());
    confirmView();
  }

  /** Reports the end of recovery once this node has read the current view from the register. */
  private void confirmView() {
    views()
        .refresh(known -> {
          if (known) {
            resumed();
          } else {
            confirmView();
          }
        });
  }

  final Duration since(long began) {
    return Duration.ofNanos(host().now() - began);
  }

  private void follow(RingView view) {
    placement = place(view);
    if (ready) {
      enter(view);
    }
  }

  private void enter(RingView view) {
    entropy().viewChanged(view);
    viewChanged(view);
  }

  /** Creates the variant's components, after all components of this class exist. */
  abstract void assemble();

  /** Returns the key placement for a view. */
  abstract Placement place(RingView view);

  /** Called at start-up and whenever this node adopts a newer view. */
  abstract void viewChanged(RingView view);

  /** Returns the view that follows a join or leave. */
  abstract RingView next(RingView view, List<String> members);

  abstract void read(Request request, String key);

  abstract void write(Request request, String key, Object value);

  /** Executes a compare-and-set, or returns false if this variant does not support it. */
  abstract boolean cas(Request request, String key, Object from, Object to);

  /** Returns whether no keys are being moved, as far as this node knows. */
  abstract boolean settled();

  /** Returns the stored version and value of a key as text, or null if it is not stored here. */
  abstract @Nullable String held(String key);

  /**
   * Returns a key's entry in the form in which it is sent to other replicas, or null if it is not
   * stored here.
   */
  abstract @Nullable Map<String, @Nullable Object> entry(String key);

  /** Merges an entry from another replica. */
  abstract void offer(String key, Map<String, @Nullable Object> entry);

  /** Returns whether anti-entropy may currently repair replicas. */
  boolean mayRepair() {
    return true;
  }

  /** Called when another node has not responded in time. */
  void fellSilent(String node) {}

  /** Called when a message has arrived from another node. */
  void onMessage(String node) {}

  /** Handles a variant-specific message, or returns false if its type is unknown. */
  abstract boolean fromReplica(String src, Map<String, @Nullable Object> body);

  @Override
  protected final boolean serve(String type, Request request) {
    switch (type) {
      case "read", "write", "cas", "join", "leave" -> {
        if (!ready) {
          request.answer(Errors.unavailable("this node is starting"));
          return true;
        }
        return work(type, request);
      }
      case "members" -> request.answer(Reports.members(this));
      case "placement" -> request.answer(Reports.placement(this, request.body()));
      case "holds" -> request.answer(Reports.holds(this));
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean work(String type, Request request) {
    switch (type) {
      case "read" -> read(request, KeyFields.key(request.body()));
      case "write" ->
          write(request, KeyFields.key(request.body()), KeyFields.value(request.body(), "value"));
      case "cas" -> {
        return cas(
            request,
            KeyFields.key(request.body()),
            KeyFields.value(request.body(), "from"),
            KeyFields.value(request.body(), "to"));
      }
      case "join" -> change(request, "join_ok", true);
      default -> change(request, "leave_ok", false);
    }
    return true;
  }

  /** Responds to a read. The value is null if the key has none. */
  static void respondToRead(Request request, @Nullable Object value) {
    request.answer(Bodies.of("type", "read_ok", "key", request.body().get("key"), "value", value));
  }

  /** Responds that an operation on a key has succeeded. */
  static void confirm(Request request, String type) {
    request.answer(Bodies.of("type", type, "key", request.body().get("key")));
  }

  private void change(Request request, String type, boolean join) {
    String node = Bodies.text(request.body(), "node");
    if (!host().nodes().contains(node)) {
      request.answer(Errors.impossible("unknown node " + node));
      return;
    }
    views()
        .change(
            view -> step(view, node, join),
            result -> {
              if (result instanceof Views.Result.Chosen now) {
                gossip().spread();
                request.answer(Bodies.of("type", type, "version", now.view().version()));
              } else {
                request.answer(((Views.Result.Failed) result).error());
              }
            });
  }

  private Views.Step step(RingView view, String node, boolean join) {
    if (view.members().contains(node) == join) {
      return new Views.Step.To(view);
    }
    if (!view.settled()) {
      return new Views.Step.Refused(Errors.unavailable("another membership change is in progress"));
    }
    List<String> members =
        host().nodes().stream()
            .filter(other -> other.equals(node) ? join : view.members().contains(other))
            .toList();
    return members.isEmpty()
        ? new Views.Step.Refused(Errors.impossible("the last member cannot leave"))
        : new Views.Step.To(next(view, members));
  }

  @Override
  protected final String vocabulary() {
    return "a ring supports read, write, cas (ring-atomic only), join, leave, members, placement,"
        + " holds, role and ping";
  }

  @Override
  protected final boolean isLeader() {
    return false;
  }

  /** Sends a message to another node or to this one. */
  final void send(String dest, Map<String, @Nullable Object> body) {
    if (dest.equals(host().name())) {
      fromPeer(dest, body);
    } else {
      host().send(dest, body);
    }
  }

  /** Responds to a call once all earlier writes are durable. */
  final void reply(
      String src, Map<String, @Nullable Object> request, Map<String, @Nullable Object> response) {
    storage().whenDurable(() -> send(src, PeerCalls.answerTo(request, response)));
  }

  @Override
  protected final void fromPeer(String src, Map<String, @Nullable Object> body) {
    onMessage(src);
    if (!ready) {
      if (early.size() < 1_000) {
        early.add(() -> fromPeer(src, body));
      }
      return;
    }
    switch (Bodies.type(body)) {
      case "gossip" -> gossip().onMessage(src, body);
      case "answer" -> calls().receive(src, body);
      case "merkle" -> entropy().compared(src, body);
      case "leaves" -> entropy().exchanged(src, body);
      default -> {
        if (!fromReplica(src, body)) {
          started(registers).receive(src, body);
        }
      }
    }
  }

  /** Returns the host, for use by this node's components. */
  final Host nodeHost() {
    return host();
  }

  final RingOptions options() {
    return options;
  }

  final Views views() {
    return started(views);
  }

  final RingView view() {
    return views().current();
  }

  final Gossip gossip() {
    return started(gossip);
  }

  final PeerCalls calls() {
    return started(calls);
  }

  final KeyStore store() {
    return started(store);
  }

  final IdSource ids() {
    return started(ids);
  }

  final Placement placement() {
    return started(placement);
  }

  final AntiEntropy entropy() {
    return started(entropy);
  }

  /** Returns the replicas of a key in this node's current view. */
  final List<String> replicas(String key) {
    return placement().replicas(key, options.replicas());
  }

  /** Returns a sorted copy of a map as plain data. */
  static Map<String, @Nullable Object> plain(Map<String, ?> map) {
    Map<String, @Nullable Object> plain = new TreeMap<>();
    plain.putAll(map);
    return plain;
  }

  private final class Kept implements AntiEntropy.Replicated {
    @Override
    public Set<String> keys() {
      return store().keys();
    }

    @Override
    public List<String> replicas(String key) {
      return RingNode.this.replicas(key);
    }

    @Override
    public @Nullable String held(String key) {
      return RingNode.this.held(key);
    }

    @Override
    public @Nullable Map<String, @Nullable Object> entry(String key) {
      return RingNode.this.entry(key);
    }

    @Override
    public void offer(String key, Map<String, @Nullable Object> entry) {
      RingNode.this.offer(key, entry);
    }
  }
}
