package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.service.PeerCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A request to several disks of a disk array, which ends when enough disks have responded or a
 * timeout expires. A response from disk A may reveal that disk B has lost data since B responded.
 * B's response is then discarded, and B is queried again. The responses that count therefore form a
 * crash-consistent quorum (Michael et al. 2017; see {@link Label}).
 */
final class DiskCall {
  private final Host host;
  private final PeerCalls peers;
  private final Label label;
  private final Predicate<Map<String, Map<String, @Nullable Object>>> enough;
  private final Consumer<Map<String, Map<String, @Nullable Object>>> done;
  private final Runnable cancelTimer;
  private final Map<String, PeerCalls.Call> calls = new HashMap<>();
  private final Map<String, Map<String, @Nullable Object>> responses = new LinkedHashMap<>();
  private boolean over;

  /**
   * Starts the timeout. No request is sent yet.
   *
   * @param enough tests whether the responses, by node, are sufficient
   * @param done receives the sufficient responses
   * @param late called if they do not arrive in time
   */
  DiskCall(
      Host host,
      PeerCalls peers,
      Label label,
      Duration timeout,
      Predicate<Map<String, Map<String, @Nullable Object>>> enough,
      Consumer<Map<String, Map<String, @Nullable Object>>> done,
      Runnable late) {
    this.host = host;
    this.peers = peers;
    this.label = label;
    this.enough = enough;
    this.done = done;
    this.cancelTimer = host.after(timeout, () -> giveUp(late));
  }

  /** Sends a request to the given disks, none of which may have been asked before. */
  void sendRequest(List<String> nodes, Map<String, @Nullable Object> request) {
    PeerCalls.Call call =
        peers.ask(nodes, Bodies.with(request, "losses", label.losses()), this::onResponse);
    if (over) {
      call.close();
    } else {
      nodes.forEach(node -> calls.put(node, call));
    }
  }

  private void onResponse(String node, Map<String, @Nullable Object> response) {
    if (over) {
      return;
    }
    label.learn(response);
    responses.put(node, response);
    for (String outdated : outdated()) {
      responses.remove(outdated);
      PeerCalls.Call call = calls.get(outdated);
      if (call != null) {
        call.again(outdated);
      }
    }
    if (!over && enough.test(responses)) {
      end();
      done.accept(responses);
    }
  }

  private List<String> outdated() {
    var outdated = new ArrayList<String>();
    responses.forEach((node, response) -> {
      if (label.isOutdated(host.nodes().indexOf(node), response)) {
        outdated.add(node);
      }
    });
    return outdated;
  }

  private void giveUp(Runnable late) {
    if (!over) {
      end();
      late.run();
    }
  }

  private void end() {
    over = true;
    cancelTimer.run();
    calls.values().forEach(PeerCalls.Call::close);
  }
}
