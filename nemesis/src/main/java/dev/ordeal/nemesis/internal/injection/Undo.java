package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.nemesis.internal.evidence.DisturbedLinks;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The steps that undo one injected fault when it is healed. They run in the reverse of the order in
 * which they were added. A step that fails is kept, and is retried by the next heal.
 */
public final class Undo {
  private final Deque<Step> steps = new ArrayDeque<>();
  private final List<Map.Entry<String, Supplier<String>>> notes = new ArrayList<>();
  private final List<Supplier<ProbeResult>> looks = new ArrayList<>();

  private final Holds holds;

  Undo(Holds holds) {
    this.holds = holds;
  }

  /** Returns a new outage, by which the injection ends and starts nodes. */
  public Outage outage(Processes processes) {
    return new Outage(holds, processes);
  }

  /** Returns the links that the injections of this nemesis disturb. */
  public DisturbedLinks links() {
    return holds.links();
  }

  /** One step of a heal. */
  public interface Step {
    void run() throws Exception;
  }

  /** Adds an entry to the heal's completion, evaluated at the heal. An empty text is omitted. */
  public void note(String key, Supplier<String> words) {
    notes.add(Map.entry(key, words));
  }

  /**
   * Registers a probe that runs after the heal, for a fault whose effect is not known at its
   * injection.
   */
  public void probeAtHeal(Supplier<ProbeResult> look) {
    looks.add(look);
  }

  /**
   * Registers a probe that runs after the heal, and a last observation that runs just before the
   * undo steps registered so far.
   */
  public void probeAtHeal(Runnable lastLook, Supplier<ProbeResult> look) {
    add(lastLook::run);
    probeAtHeal(look);
  }

  /** Runs the probes that were registered for the heal, and returns their results. */
  List<ProbeResult> probeResults() {
    return looks.stream().map(Supplier::get).toList();
  }

  /** Returns the entries for the heal's completion, by key. */
  Map<String, String> notes() {
    var reported = new TreeMap<String, String>();
    for (var note : notes) {
      var words = note.getValue().get();
      if (!words.isEmpty()) {
        reported.merge(note.getKey(), words, (one, other) -> one + "; " + other);
      }
    }
    return reported;
  }

  /** Adds an undo step. Call this before performing the action that the step undoes. */
  public void add(Step step) {
    steps.push(step);
  }

  /** Adds the heal of a fault whose count {@link Holds#affected} reports until then. */
  public void addCounted(InjectionId id, Network.Imposed fault) {
    holds.counted().put(id, fault);
    add(() -> {
      fault.lift();
      holds.counted().remove(id, fault);
    });
  }

  /** Records that the system has rejected the request of a heal, which repeats it. */
  public void rejected(InjectionId id) {
    holds.rejected().add(id);
  }

  /** Records that the system has accepted that request, and is still working on it. */
  public void inProgress(InjectionId id) {
    holds.rejected().remove(id);
  }

  /** Runs every step, even if one fails, and then throws the first failure. */
  void run() throws Exception {
    Attempts.each(
        List.copyOf(steps),
        step -> {
          step.run();
          steps.remove(step);
        });
  }

  /** Returns the nodes that wait at a point. */
  public HeldCalls heldCalls() {
    return holds.calls();
  }
}
