package dev.ordeal.results;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Session;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.store.ExperimentFolder;
import dev.ordeal.results.internal.store.StoredFacts;
import dev.ordeal.results.run.RunInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores a run of experiments whose sessions have the histories of {@link Samples}. */
public final class ExperimentSample {
  public static final String PASSES = "n4: pause briefly";
  public static final String FAILS = "app->db: lose the response to GET /a \"<b>\"";

  private final RunFolder root;
  private final ExperimentFolder folder;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Session> sessions = new ArrayList<>();
  private final Map<Integer, Verdict> verdicts = new HashMap<>();
  private final List<Acceptance> acceptances = new ArrayList<>();
  private final List<Exclusion> exclusions = new ArrayList<>();
  private Optional<Shard> shard = Optional.empty();

  public ExperimentSample(RunStore store) {
    this(store, Samples.START);
  }

  public ExperimentSample(RunStore store, Instant started) {
    root = store.create("shop", started);
    root.describe(RunInfo.ofFile("shop", started));
    folder = new ExperimentFolder(root);
    list(ExperimentLog.BASELINE, Optional.empty());
  }

  public ExperimentSample passed(String name, String... notes) {
    return session(name, Samples.CORRECT, Ending.CHECKED, true, notes);
  }

  public ExperimentSample failed(String name, String... notes) {
    return session(name, Samples.VIOLATION, Ending.UNFINISHED, true, notes);
  }

  /** Adds a session with one experiment. Unless it {@code ends}, it has no verdict. */
  public ExperimentSample session(
      String name, String ops, Ending ending, boolean ends, String... notes) {
    int number = sessions.size() + 1;
    History history = History.parse(ops);
    RunFolder session = folder.session(number);
    session.describe(Samples.info("shop"));
    try (Journal journal = session.journal()) {
      history.forEach(journal::add);
      Files.writeString(
          session.logs().resolve("n4.log"), "0.1 started\n7.1 woke in session " + number + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (ends) {
      session.conclude(Samples.judge(history));
      verdicts.put(number, Samples.judge(history).verdict().orElseThrow());
    }
    Duration half = Duration.ofSeconds(4);
    String detail = ending == Ending.UNCONFIRMED ? "the pause had no effect" : "";
    sessions.add(
        new Session(
            number,
            List.of(
                new Attempt(
                    ExperimentLog.BASELINE,
                    0,
                    Duration.ZERO,
                    half,
                    Ending.CHECKED,
                    "",
                    List.of(),
                    Goals.NONE),
                new Attempt(name, 4, half, half, ending, detail, List.of(notes), Goals.NONE)),
            ""));
    return list(name, Optional.empty());
  }

  /** Gives the latest session an inventory. */
  public ExperimentSample measured(Inventory.Item... items) {
    StoredFacts.write(
        SessionFolders.of(directory(), sessions.size()),
        Inventory.withItems(RecordedFacts.NONE, List.of(items)));
    return this;
  }

  public ExperimentSample omitted(String name, Reason reason) {
    return list(name, Optional.of(new Omission(reason, "because of " + reason)));
  }

  public ExperimentSample accept(String name, String symptom) {
    acceptances.add(new Acceptance(new NamePattern(name), Symptom.parse(symptom), "known"));
    return this;
  }

  public ExperimentSample exclude(String name) {
    exclusions.add(new Exclusion(new NamePattern(name), "slow"));
    return this;
  }

  public ExperimentSample shard(String text) {
    shard = Optional.of(Shard.parse(text));
    return this;
  }

  private ExperimentSample list(String name, Optional<Omission> omission) {
    entries.add(new Entry(name, "", "mvn test -Dordeal.experiment='" + name + "'", omission));
    folder.save(log());
    return this;
  }

  public ExperimentLog log() {
    return new ExperimentLog(
        entries, sessions, acceptances, exclusions, shard, "mvn test", Map.of());
  }

  public String conclude() {
    return folder.conclude(new ExperimentJudge(log(), verdicts), List.of());
  }

  public ExperimentFolder folder() {
    return folder;
  }

  public Path directory() {
    return root.directory();
  }
}
