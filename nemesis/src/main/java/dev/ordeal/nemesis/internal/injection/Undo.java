package dev.ordeal.nemesis.internal.injection;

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

/** What takes a fault back: steps, the last first. One that fails stays, to be tried again. */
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

  /** One step back. */
  public interface Step {
    void run() throws Exception;
  }

  /** Adds to what the healing tells: what nobody could know before. An empty one says nothing. */
  public void note(String key, Supplier<String> words) {
    notes.add(Map.entry(key, words));
  }

  /** Has the healing look whether the fault bit: of one that bites late, nobody knows before. */
  public void biteAtHeal(Supplier<ProbeResult> look) {
    looks.add(look);
  }

  /** The same, of what must be looked at until the moment when the steps back begin. */
  public void biteAtHeal(Runnable lastLook, Supplier<ProbeResult> look) {
    add(lastLook::run);
    biteAtHeal(look);
  }

  /** What is seen of the fault now that it is healed, if that was to be looked at. */
  List<ProbeResult> bites() {
    return looks.stream().map(Supplier::get).toList();
  }

  /** What is to be told, by key. */
  Map<String, String> notes() {
    var told = new TreeMap<String, String>();
    for (var note : notes) {
      var words = note.getValue().get();
      if (!words.isEmpty()) {
        told.merge(note.getKey(), words, (one, other) -> one + "; " + other);
      }
    }
    return told;
  }

  /** Adds a step back; to be said before the step there is taken. */
  public void add(Step step) {
    steps.push(step);
  }

  /** Tries every step, even if one fails; then the first failure is thrown. */
  void run() throws Exception {
    Attempts.each(
        List.copyOf(steps),
        step -> {
          step.run();
          steps.remove(step);
        });
  }
}
