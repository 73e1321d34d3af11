package dev.ordeal.history.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * One random way in which another program could write a history of a store: a layout, a syntax,
 * names, nesting, types, extra fields and files. The history's values are {@code [key value]}, and
 * its times are whole milliseconds.
 */
final class Rendering {
  enum Layout {
    EVENTS,
    CLIENT_AFTER_CLIENT,
    WHOLE_OPERATIONS
  }

  enum Syntax {
    JSON_LINES,
    JSON_IN_AN_OBJECT,
    JSON_IN_A_CI_LOG,
    EDN,
    CSV,
    TSV,
    JEPSEN_LOG,
    NOTATION
  }

  /** For each meaning: the standard name, perhaps a known alternative, and unknown names. */
  private static final Map<String, List<String>> NAMES =
      Map.of(
          "process", List.of("process", "client", "client_id", "session"),
          "type", List.of("type", "Type", "status"),
          "f", List.of("f", "op", "action"),
          "key", List.of("key", "k", "account"),
          "value", List.of("value", "val", "data"),
          "input", List.of("input", "value", "request"),
          "output", List.of("output", "result", "response"),
          "time", List.of("time", "timestamp", "logged"),
          "start", List.of("start", "startTime", "sent"),
          "end", List.of("end", "end_time", "received"));

  private static final List<String> ERRORS = List.of("error", "err", "server_error");

  private static final List<String> EXTRAS =
      List.of("node", "latency_ms", "request_id", "cluster", "shard", "noise");

  private static final Gson GSON = new GsonBuilder().serializeNulls().create();
  private static final long EPOCH_MILLIS = 1_772_355_600_000L;

  final Layout layout;
  final Syntax syntax;
  private final Random random;
  private final Map<String, String> names = new LinkedHashMap<>();
  private final List<String> extras = new ArrayList<>();
  private final List<String> columns = new ArrayList<>();
  private final int timeFormat;
  private final int tickMillis;
  private final boolean hasCapitals;
  private final long firstProcess;
  private final boolean omitsNil;

  /** The words for a success and for a failure. */
  private List<String> statuses = List.of("ok", "fail");

  /** Whether a read of nil is recorded as a failure. */
  private boolean failsIfMissing;

  Rendering(Random random) {
    this.random = random;
    syntax = pick(List.of(Syntax.values()));
    boolean hasFields = syntax != Syntax.JEPSEN_LOG && syntax != Syntax.NOTATION;
    layout = pick(List.of(Layout.values()).subList(0, hasFields ? 3 : 2));
    timeFormat = random.nextInt(4);
    tickMillis = 1 + random.nextInt(2);
    hasCapitals = random.nextBoolean();
    firstProcess = pick(List.of(0L, 0L, 140_213_456_787_200L, -70L));
    omitsNil = random.nextBoolean();
    if (!hasFields) {
      return;
    }
    var meanings = new ArrayList<>(List.of("process", "type", "f"));
    meanings.addAll(layout == Layout.WHOLE_OPERATIONS ? List.of("start", "end") : List.of("time"));
    meanings.addAll(random.nextBoolean() ? List.of("value") : List.of("input", "output"));
    meanings.addAll(random.nextBoolean() ? List.of("key") : List.of());
    for (String meaning : meanings) {
      List<String> known = Objects.requireNonNull(NAMES.get(meaning));
      names.put(meaning, random.nextInt(3) > 0 ? known.get(0) : pick(known));
    }
    if (layout == Layout.WHOLE_OPERATIONS && random.nextBoolean()) {
      // A failure then shows only in its error.
      names.remove("type");
      names.put("error", pick(ERRORS));
    } else if (random.nextBoolean()) {
      names.put("error", pick(ERRORS));
    } else if (layout == Layout.WHOLE_OPERATIONS) {
      statuses = pick(List.of(statuses, List.of("True", "False"), List.of("200", "409")));
    }
    failsIfMissing = names.containsKey("error") && random.nextBoolean();
    if (random.nextBoolean()) {
      names.replaceAll((meaning, name) -> pick(List.of("", "", "", "body.", "meta.call.")) + name);
    }
    EXTRAS.stream().filter(any -> random.nextInt(4) == 0).forEach(extras::add);
    columns.addAll(names.values());
    columns.addAll(extras);
    Collections.shuffle(columns, random);
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  /** Returns the fields and the options about which the importer has a reason to ask. */
  List<String> subjects() {
    var subjects = new ArrayList<>(columns);
    subjects.removeIf(name -> Meaning.ofField(name) != null);
    if (failsIfMissing || !statuses.contains("ok")) {
      subjects.add("--type");
    }
    if (tickMillis > 1 && layout != Layout.WHOLE_OPERATIONS) {
      subjects.add("--order");
    }
    return subjects;
  }

  /** Returns options that explain every field. */
  Mapping mapping(Signatures signatures) {
    ImportOptions options = ImportOptions.standard();
    for (var name : names.entrySet()) {
      options = options.withField(name.getKey(), name.getValue());
    }
    for (String extra : extras) {
      options = options.ignoringField(extra);
    }
    return translating(new Mapping(options, Map.of(), signatures, Set.of()));
  }

  /** Returns a mapping that also explains every value. */
  Mapping translating(Mapping fields) {
    return fields
        .translating("rejected", "fail")
        .translating("not found", "nil")
        .translating(statuses.get(0), "ok")
        .translating(statuses.get(1), "fail");
  }

  /** Returns the text of one file, or of one for each client, by their names. */
  Map<String, String> files(History history) {
    var files = new TreeMap<String, String>();
    boolean isSplit = random.nextInt(3) == 0;
    history.stream()
        .collect(Collectors.groupingBy(op -> isSplit ? op.process() : 0))
        .forEach((client, ops) -> files.put("file" + client, text(history, ops)));
    return files;
  }

  private String text(History history, List<Op> some) {
    var ops = new ArrayList<>(some);
    if (layout == Layout.CLIENT_AFTER_CLIENT) {
      ops.sort(Comparator.comparingInt(Op::process));
    } else if (layout == Layout.WHOLE_OPERATIONS) {
      ops.removeIf(op -> op.type() == Op.Type.INVOKE);
      Collections.shuffle(ops, random);
    }
    Stream<Map<String, @Nullable Object>> records =
        ops.stream().map(op -> nested(record(history, op)));
    return switch (syntax) {
      case JSON_LINES -> lines(records, GSON::toJson);
      case JSON_IN_AN_OBJECT -> GSON.toJson(Map.of("name", "test", "ops", records.toList()));
      case JSON_IN_A_CI_LOG ->
          "09:00:00 Started\n" + lines(records, one -> "09:00:01 " + GSON.toJson(one));
      case EDN -> lines(records, EdnPrinter::text);
      case CSV -> table(records, random.nextBoolean() ? "," : ";");
      case TSV -> table(records, "\t");
      case JEPSEN_LOG -> lines(ops.stream(), Rendering::logged);
      case NOTATION -> lines(ops.stream(), op -> op.withTime(op.time() + 1_000_000).toString());
    };
  }

  byte[] bytes(String text) throws IOException {
    if (random.nextInt(4) > 0) {
      return random.nextBoolean()
          ? text.getBytes(UTF_8)
          : text.replace("\n", "\r\n").getBytes(UTF_16);
    }
    var out = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(out)) {
      gzip.write(text.getBytes(UTF_8));
    }
    return out.toByteArray();
  }

  private static <T> String lines(Stream<T> items, Function<T, String> line) {
    return items.map(line).collect(joining("\n", "", "\n"));
  }

  private String table(Stream<Map<String, @Nullable Object>> records, String separator) {
    return String.join(separator, columns)
        + "\n"
        + lines(
            records, one -> one.values().stream().map(Rendering::cell).collect(joining(separator)));
  }

  private static String cell(@Nullable Object value) {
    return value instanceof List
        ? '"' + GSON.toJson(value).replace("\"", "\"\"") + '"'
        : Objects.toString(value, "");
  }

  private static String logged(Op op) {
    // A second per op, because the times of a log may be out of order by a few milliseconds.
    return "[2026/03/01 12:00:00] %s INFO jepsen.util - %d\t:%s\t:%s\t%s"
        .formatted(
            Instant.ofEpochMilli(EPOCH_MILLIS + op.time() / 1_000),
            op.process(),
            type(op),
            op.f(),
            EdnPrinter.text(op.value()));
  }

  private static String type(Op op) {
    return op.type().name().toLowerCase(Locale.ROOT);
  }

  private Map<String, @Nullable Object> record(History history, Op op) {
    Op invocation = op.type() == Op.Type.INVOKE ? op : history.invocation(op);
    boolean hasInput = layout == Layout.WHOLE_OPERATIONS || op.type() == Op.Type.INVOKE;
    var canonical = new LinkedHashMap<String, @Nullable Object>();
    boolean isMissing =
        failsIfMissing
            && op.type() == Op.Type.OK
            && op.f().equals("read")
            && ((List<?>) Objects.requireNonNull(op.value())).get(1) == null;
    canonical.put("process", firstProcess + op.process());
    canonical.put(
        "type",
        op.type() == Op.Type.INVOKE
            ? "invoke"
            : statuses.get(op.type() == Op.Type.OK && !isMissing ? 0 : 1));
    canonical.put("error", isMissing ? "not found" : op.type() == Op.Type.FAIL ? "rejected" : null);
    canonical.put("f", hasCapitals ? op.f().toUpperCase(Locale.ROOT) : op.f());
    canonical.put("key", ((List<?>) Objects.requireNonNull(op.value())).get(0));
    canonical.put("value", value(op));
    canonical.put("input", hasInput ? value(invocation) : null);
    canonical.put("output", op.type() == Op.Type.OK && op.f().equals("read") ? value(op) : null);
    canonical.put("time", time(op));
    canonical.put("start", time(invocation));
    canonical.put("end", time(op));
    var named = new LinkedHashMap<String, @Nullable Object>();
    columns.forEach(column -> named.put(column, null));
    names.forEach((meaning, name) -> named.put(name, canonical.get(meaning)));
    extras.forEach(extra -> named.put(extra, extra(extra, op, invocation)));
    return named;
  }

  private Map<String, @Nullable Object> nested(Map<String, @Nullable Object> flat) {
    if (syntax == Syntax.CSV || syntax == Syntax.TSV) {
      return flat;
    }
    var outer = new LinkedHashMap<String, @Nullable Object>();
    var inner = new LinkedHashMap<String, Map<String, @Nullable Object>>();
    flat.forEach((path, value) -> {
      String[] parts = path.split("\\.", 2);
      if (value != null || !omitsNil) {
        (parts.length == 1 ? outer : inner.computeIfAbsent(parts[0], any -> new LinkedHashMap<>()))
            .put(parts[parts.length - 1], value);
      }
    });
    inner.forEach((name, fields) -> outer.put(name, nested(fields)));
    return outer;
  }

  private @Nullable Object value(Op op) {
    return names.containsKey("key")
        ? ((List<?>) Objects.requireNonNull(op.value())).get(1)
        : op.value();
  }

  private Object time(Op op) {
    long millis = op.time() / 1_000_000 / tickMillis * tickMillis;
    return switch (timeFormat) {
      case 0 -> (millis + 1) * 1_000_000;
      case 1 -> EPOCH_MILLIS + millis;
      case 2 -> (EPOCH_MILLIS + millis) / 1000.0;
      default ->
          DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT)
              .withZone(ZoneOffset.ofHours(op.process() % 3))
              .format(Instant.ofEpochMilli(EPOCH_MILLIS + millis));
    };
  }

  private Object extra(String name, Op op, Op invocation) {
    return switch (name) {
      case "node" -> "n" + op.process() % 3;
      case "latency_ms" -> (op.time() - invocation.time()) / 1_000_000;
      case "request_id" -> invocation.index();
      case "cluster" -> "staging";
      case "shard" -> invocation.index() % 2;
      default -> random.nextInt(1000);
    };
  }
}
