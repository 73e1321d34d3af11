package dev.ordeal.systems.service;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.ErrorCode;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.MalformedBodyException;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.port.WriteAhead;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the nodes of all example systems. It separates client requests from peer
 * messages, drops duplicate requests, rejects malformed ones, and responds to the {@code role} and
 * {@code ping} requests itself.
 */
public abstract class ServiceNode implements NodeProgram {
  private @Nullable Host host;
  private @Nullable WriteAhead storage;
  private long began;
  private final ReplayWindow replays = new ReplayWindow();

  @Override
  public final void start(Host host) {
    this.host = host;
    this.storage = new WriteAhead(host.storage());
    this.began = host.now();
    begin();
  }

  /**
   * Initialises the node, after the host is set and before any message arrives. It must arrange for
   * {@link #resumed} to be called.
   */
  protected abstract void begin();

  /**
   * Logs how long this node took to recover after it started, as the duration of the {@code
   * recovery-resume} phase. Call this once, when the node has recovered.
   */
  protected final void resumed() {
    host().phase("recovery-resume", Duration.ofNanos(host().now() - began));
  }

  /**
   * Handles a client request.
   *
   * @return false if this service does not support the request type
   * @throws MalformedBodyException if a field is missing or has the wrong type; the caller sends
   *     the error response
   */
  protected abstract boolean serve(String type, Request request);

  /**
   * Returns a description of the supported request types, for the error response to an unsupported
   * one.
   */
  protected abstract String vocabulary();

  /**
   * Handles a message from another node.
   *
   * @throws MalformedBodyException if a field is missing or has the wrong type; the caller logs it
   */
  protected abstract void fromPeer(String src, Map<String, @Nullable Object> body);

  /**
   * Returns whether this node believes that it is the leader. It is called only after the node has
   * started.
   */
  protected abstract boolean isLeader();

  @Override
  public final boolean leads() {
    return host != null && isLeader();
  }

  /**
   * Returns this node's host.
   *
   * @throws IllegalStateException if the node has not been started
   */
  protected final Host host() {
    return started(host);
  }

  /**
   * Returns this node's persistent storage.
   *
   * @throws IllegalStateException if the node has not been started
   */
  protected final WriteAhead storage() {
    return started(storage);
  }

  /**
   * Returns its argument after checking that it is not null. Use this method to read a field that
   * is set only when the node starts.
   *
   * @throws IllegalStateException if the component is null because the node has not been started
   */
  protected static <T> T started(@Nullable T part) {
    if (part == null) {
      throw new IllegalStateException("the node has not been started; call start first");
    }
    return part;
  }

  @Override
  public final void receive(Message message) {
    if (host().nodes().contains(message.src())) {
      try {
        fromPeer(message.src(), message.body());
      } catch (MalformedBodyException e) {
        System.getLogger(getClass().getName())
            .log(
                System.Logger.Level.WARNING,
                "dropped a message from " + message.src() + ": " + e.getMessage());
      }
    } else {
      fromClient(new Request(host(), message.src(), message.body()));
    }
  }

  private void fromClient(Request request) {
    if (request.body().get("msg_id") instanceof Long id && !replays.isNew(request.client(), id)) {
      return;
    }
    try {
      dispatch(request.type(), request);
    } catch (MalformedBodyException e) {
      request.refuse(ErrorCode.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  private void dispatch(String type, Request request) {
    switch (type) {
      case "role" ->
          request.answer(Bodies.of("type", "role_ok", "role", leads() ? "leader" : "follower"));
      case "ping" -> request.answer(Bodies.of("type", "ping_ok"));
      default -> {
        if (!serve(type, request)) {
          request.refuse(ErrorCode.NOT_SUPPORTED, vocabulary() + ", not '" + type + "'");
        }
      }
    }
  }
}
