package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Phase;
import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.run.Commit;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.Environment;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.Json.BadJsonException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads {@code run.json} and {@code verdict.json}. Files that are read may be untrusted.
 *
 * <p>A time is in ISO 8601, or in nanoseconds if its field's name ends in {@code _ns}. An anomaly's
 * field {@code breaks} is the position in its witness of the op that violates the guarantee. It is
 * omitted if that op is the last one.
 */
public final class RunJson {
  /** The format version of the run directory. {@code docs/results.md} lists the versions. */
  static final int VERSION = 25;

  private static final int INFO_BYTES = 4 << 20;
  private static final int CONCLUSION_BYTES = 64 << 20;
  private static final int FEWER_ANOMALIES = 100;

  private RunJson() {}

  /** Returns the content of {@code run.json}. */
  public static String print(RunInfo info) {
    return Json.print(plain(info));
  }

  /**
   * Returns the content of {@code verdict.json}. If it would be too large to read back, only the
   * first 100 anomalies are kept.
   */
  public static String print(Conclusion conclusion) {
    String text = Json.print(plain(conclusion));
    if (text.length() <= CONCLUSION_BYTES / 4) {
      return text;
    }
    return Json.print(plain(conclusion.trimmed(FEWER_ANOMALIES)));
  }

  /**
   * Reads {@code run.json}.
   *
   * @throws CorruptRunException if the file is missing, too long or not JSON, or lacks a required
   *     field
   */
  public static RunInfo readInfo(Path file) {
    return read(file, INFO_BYTES, RunJson::info);
  }

  /**
   * Reads {@code verdict.json}.
   *
   * @throws CorruptRunException if the file is missing, too long or not JSON, or lacks a required
   *     field
   */
  public static Conclusion readConclusion(Path file) {
    return read(file, CONCLUSION_BYTES, ConclusionJson::conclusion);
  }

  static <T> T read(Path file, int maxBytes, Function<PlainFields, T> make) {
    try {
      var stored = Json.parse(BoundedFiles.read(file, maxBytes));
      return make.apply(PlainFields.strict(EarlierFormats.upgrade(stored)));
    } catch (java.nio.file.NoSuchFileException e) {
      throw new CorruptRunException(file, "there is no such file", e);
    } catch (IOException | BadJsonException | IllegalArgumentException e) {
      throw new CorruptRunException(file, String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns the content of {@code run.json} as plain data. */
  public static Map<String, @Nullable Object> plain(RunInfo info) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("version", VERSION);
    json.put("trial", info.trial());
    json.put("started", info.started().toString());
    json.put("seed", info.seed());
    json.put("workload", info.workload());
    json.put("checker", info.checker());
    var cluster = new LinkedHashMap<String, @Nullable Object>();
    cluster.put("backend", info.cluster().backend());
    cluster.put("description", Secrets.redact(info.cluster().description()));
    cluster.put("nodes", info.cluster().nodes());
    if (!info.cluster().clientsAt().equals(info.cluster().nodes())) {
      cluster.put("clients_at", info.cluster().clientsAt());
    }
    if (!info.cluster().services().isEmpty()) {
      cluster.put("services", info.cluster().services().stream().map(RunJson::plain).toList());
    }
    json.put("cluster", cluster);
    json.put("concurrency", info.concurrency());
    json.put("time_limit", info.timeLimit().toString());
    var faults = new LinkedHashMap<String, @Nullable Object>();
    faults.put("plan", info.faults().plan());
    faults.put("kinds", info.faults().kinds());
    json.put("faults", faults);
    json.put("expected", plain(info.expected()));
    json.put("options", info.options());
    info.commit().ifPresent(commit -> json.put("commit", plain(commit)));
    var environment = new LinkedHashMap<String, @Nullable Object>();
    environment.put("java", info.environment().java());
    environment.put("os", info.environment().os());
    environment.put("cores", info.environment().cores());
    environment.put("ordeal", info.environment().ordeal());
    json.put("environment", environment);
    json.put("again", info.again());
    info.began().ifPresent(began -> json.put("began", began.toString()));
    return json;
  }

  /** Returns the content of {@code verdict.json} as plain data. */
  public static Map<String, @Nullable Object> plain(Conclusion conclusion) {
    return Secrets.redactMessages(ConclusionJson.plain(conclusion));
  }

  private static Map<String, @Nullable Object> plain(Expectations expected) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    var phases = new LinkedHashMap<String, @Nullable Object>();
    expected.phases().forEach((f, all) -> phases.put(f, all.stream().map(Phase::word).toList()));
    json.put("phases", phases);
    json.put("exempt", List.copyOf(expected.exempt()));
    expected.lease().ifPresent(lease -> json.put("lease", plain(lease)));
    return json;
  }

  private static Map<String, @Nullable Object> plain(RunInfo.ServiceInfo service) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("name", service.name());
    json.put("kind", service.kind());
    json.put("nodes", service.nodes());
    json.put("dependencies", service.dependencies());
    json.put("exempt", service.isExempt());
    json.put("http", service.isHttp());
    return json;
  }

  private static RunInfo.ServiceInfo service(PlainFields fields) {
    return new RunInfo.ServiceInfo(
        fields.text("name"),
        fields.text("kind"),
        fields.texts("nodes"),
        fields.texts("dependencies"),
        fields.maybe("exempt", PlainFields::flag).orElse(false),
        fields.maybe("http", PlainFields::flag).orElse(false));
  }

  private static Map<String, @Nullable Object> plain(Lease lease) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("what", lease.what());
    json.put("gained", lease.gained());
    json.put("returned", lease.returned());
    json.put("length", lease.length().toString());
    return json;
  }

  private static Expectations expectations(PlainFields fields) {
    return new Expectations(
        fields.entries("phases", (all, f) -> all.texts(f).stream().map(Phase::of).toList()),
        new LinkedHashSet<>(fields.texts("exempt")),
        fields.maybeObject("lease").map(RunJson::lease));
  }

  private static Lease lease(PlainFields fields) {
    return new Lease(
        fields.text("what"),
        fields.text("gained"),
        fields.text("returned"),
        fields.duration("length"));
  }

  private static Map<String, @Nullable Object> plain(Commit commit) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("id", commit.id());
    commit.dirty().ifPresent(dirty -> json.put("dirty", dirty));
    return json;
  }

  private static RunInfo info(PlainFields fields) {
    PlainFields cluster = fields.object("cluster");
    PlainFields faults = fields.object("faults");
    PlainFields environment = fields.object("environment");
    return new RunInfo(
        fields.text("trial"),
        fields.instant("started"),
        fields.number("seed"),
        fields.text("workload"),
        fields.text("checker"),
        new RunInfo.ClusterInfo(
            cluster.text("backend"),
            cluster.text("description"),
            cluster.texts("nodes"),
            cluster.maybeTexts("clients_at").orElseGet(() -> cluster.texts("nodes")),
            cluster.plain("services") == null
                ? List.of()
                : cluster.objects("services", RunJson::service)),
        fields.count("concurrency"),
        fields.duration("time_limit"),
        new RunInfo.Faults(faults.text("plan"), faults.entries("kinds", PlainFields::text)),
        fields.maybeObject("expected").map(RunJson::expectations).orElse(Expectations.standard()),
        fields.entries("options", PlainFields::text),
        fields
            .maybeObject("commit")
            .map(commit -> new Commit(commit.text("id"), commit.maybe("dirty", PlainFields::flag))),
        new Environment(
            environment.text("java"),
            environment.text("os"),
            environment.count("cores"),
            environment.text("ordeal")),
        fields.text("again"),
        fields.maybe("began", PlainFields::instant));
  }
}
