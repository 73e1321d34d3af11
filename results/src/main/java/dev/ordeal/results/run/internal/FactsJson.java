package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.history.internal.fields.PlainFields;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.run.CorruptRunException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** Writes and reads {@code facts.json}. */
public final class FactsJson {
  private static final int MAX_BYTES = 16 << 20;

  private FactsJson() {}

  /** Returns the content of the file. */
  public static String print(RecordedFacts facts) {
    var json = new LinkedHashMap<String, @Nullable Object>();
    json.put("version", RunJson.VERSION);
    json.put("declared", facts.declared().stream().map(ConclusionJson::plain).toList());
    json.put("waivers", facts.waivers());
    json.put("omissions", facts.omissions());
    json.put("measurements", Json.plain(facts.measurements()));
    facts.interruption().ifPresent(gap -> json.put("interruption", ConclusionJson.plain(gap)));
    return Json.print(Secrets.redactMessages(json));
  }

  /** Reads the file, or throws a {@link CorruptRunException}. */
  public static RecordedFacts read(Path file) {
    return RunJson.read(
        file,
        MAX_BYTES,
        fields ->
            new RecordedFacts(
                fields.objects("declared", ConclusionJson::obligation),
                fields.texts("waivers"),
                fields.texts("omissions"),
                fields.entries("measurements", PlainFields::plain),
                fields.maybeObject("interruption").map(ConclusionJson::gap)));
  }
}
