package dev.ordeal.results.internal.secrets;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes credentials from text that Ordeal prints or stores. A credential is recognised by its
 * context, such as {@code --password x}, or because a node of this JVM was started with it.
 * Redaction is idempotent. It must precede wrapping and truncation, which destroy the context.
 */
public final class Secrets {
  private static final String MASK = "***";
  private static final int MOST_CAUSES = 10;

  /** The end of the name of a variable, property or option that holds a credential. */
  private static final String NAME =
      "(?i:pass(?:word|wd|phrase)|(?:[_.-]|require|store|key|ssh)pass|pwd|secret|credentials?"
          + "|(?:_|master)auth|(?:api|access|account|secret|private|master|signing|encryption)"
          + "[_.-]?key|(?:api|access|auth|refresh|session)[_.-]?token)\\d?";

  /** Any other token is a credential only in a setting, and if it is not a number. */
  private static final String TOKEN = "(?:TOKEN|[?&_.-]token)(?<!(?i:fencing.token))";

  private static final String NO_NUMBER = "(?!-?\\d+(?![\\w-]))";

  /** Separates two arguments in a command line, or in a printed list. */
  private static final String GAP = "[\"']?,?[ \\t]++";

  /** A quoted text, or a word up to the next parameter of a URL or the closing punctuation. */
  private static final String VALUE =
      "(\"(?:[^\"\\\\]++|\\\\.){0,50}+\"|\\\\\"[^\"]*+\"|'[^']*+'|\\{[^}]*+}"
          + "|\\S+?(?=[&;,][\\w.-]+=|[\"'],[\"']|[\\]}\"'),;]{0,4}(?:\\s|$)))";

  /** In each pattern, the only group is the credential. */
  private static final List<Pattern> CONTEXTS =
      Stream.of(
              "(?:://[^\\s:/@]*+:|jdbc:oracle:\\w+:[^\\s:/@]++/)(?!\\d+[/?;,])(\\S[^\\s/]*)@",
              "://[^\\s:/@]*+:(?!\\d+[/?;,])([^\\s@]{1,200})@",
              "(?i:authorization)[\"']?[:=] *+[\\[\"']?+(?:(?i:basic|bearer|token|apikey) ++)?+"
                  + VALUE,
              "(?i:cookie)[\"']?[:=] *+[\\[\"']?+[\\w.-]++=([^\\s\"';]++(?:;"
                  + " ?[\\w.-]++=[^\\s\"';]*+){0,50}+)",
              NAME + "(?:=| = )" + VALUE,
              NAME + "\" ?: ?" + VALUE,
              "(?i:password|[_.-]secret|api-?key|x-\\w+-token): ++(?!(?:YES|NO)\\))" + VALUE,
              TOKEN + "=" + NO_NUMBER + VALUE,
              "(?<![\\w-])(?=-)(?!--no-)[\\w.-]{0,80}" + NAME + GAP + "(?!-)" + VALUE,
              "--token" + GAP + "(?!-)" + NO_NUMBER + VALUE,
              "\\b(?:requirepass|masterauth)" + GAP + "(?!-)" + VALUE,
              "(?i:password|identified by) ('[^']*+')",
              "\\buser_\\w++=(\\\\?\"[^\"]*+\")",
              option("mysql\\w*|mariadb(?:-[a-z]+)?", "-p(?![,\"]+\\s|\\d+:\\d)"),
              option("(?:redis|valkey|keydb)-cli", "-a" + GAP),
              option("mongo(?:sh)?|cqlsh|sshpass|rabbitmqadmin", "-p" + GAP + NO_NUMBER),
              option("sqlcmd|mosquitto_[ps]ub", "-P" + GAP),
              option(
                  "curl|etcdctl",
                  "(?:-[a-zA-Z]{0,5}u|--(?:proxy-)?user)(?:" + GAP + ")?[^\\s:]*+:(?!//)"))
          .map(Pattern::compile)
          .toList();

  /** Each context contains one of these, so that most texts need no regular expression. */
  private static final List<String> HINTS =
      List.of(
          "@ pass pwd secret credential auth key token identified user_ -p -a curl etcdctl cookie"
              .split(" "));

  private static final Pattern VARIABLE = Pattern.compile("(?:" + NAME + "|" + TOKEN + ")$");

  /** Wider than {@link #VARIABLE}: the user can fill in a property that was masked needlessly. */
  private static final Pattern PROPERTY =
      Pattern.compile(
          NAME
              + "|(?:(?i:token|key|authorization|cookie|(?<![a-z])(?:pass|pw|auth))"
              + "|Pass|Pw|Auth)$");

  private static final Pattern HEADER =
      Pattern.compile(NAME + "|(?i:token|authorization|cookie|(?<!idempotency)-key)");
  private static final Pattern FILE = Pattern.compile(NAME + "|(?i:token|key)");

  /**
   * Forms that hold a credential only in a file: YAML or "name value", XML, a Redis ACL, pgpass.
   */
  private static final List<Pattern> FILE_CONTEXTS =
      Stream.of(
              "(?:"
                  + NAME
                  + "|(?i:token))\"?(?:\\s*+[:=]\\s*+|\\s++)"
                  + "[\"']?([^\\s\"'/][^\\s\"']*+)[\"']?,?\\s*+(?:#.*)?$",
              NAME + ">([^<]++)</",
              "(?:^user .*?|\\G(?!^)) >(\\S++)",
              "^[^\\s:]++:(?:\\d++|\\*):[^:]++:[^:]++:(.+)")
          .map(Pattern::compile)
          .toList();

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----(.*?)-----END");

  /** Values such as {@code postgres} or {@code 5432}, which also occur with other meanings. */
  private static final Pattern COMMON = Pattern.compile(".{0,5}|[a-zA-Z]{0,8}|\\$\\{?[A-Z_]+}?");

  /** The fields of stored JSON that hold messages, as opposed to names and data. */
  private static final Set<String> MESSAGES =
      Set.of(
          ("message suppressed reason because argument error gaps text notes note_kinds"
                  + " description detail")
              .split(" "));

  /** The longest come first, because one credential may contain another. */
  private static final Set<String> KNOWN =
      new ConcurrentSkipListSet<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.<String>naturalOrder()));

  private Secrets() {}

  /** Returns the context of an option that takes a credential only in certain programs. */
  private static String option(String programs, String option) {
    return "\\b(?:" + programs + ")(?=" + GAP + ")[^|;]{0,500}?\\s[\"']?" + option + VALUE;
  }

  /** Notes the credentials of a node, so that they are also redacted without their context. */
  public static void remember(List<String> command, Map<String, String> environment) {
    var found = new HashSet<String>();
    var others = new ArrayList<String>();
    others.add(joined(command));
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      Collection<String> kind = VARIABLE.matcher(variable.getKey()).find() ? found : others;
      kind.add(String.valueOf(variable.getValue()));
    }
    for (String text : others) {
      for (Pattern context : contexts(text)) {
        context
            .matcher(text)
            .results()
            .forEach(match -> found.add(match.group(1).replaceAll("^[\"']|[\"']$", "")));
      }
    }
    // A password that equals the name of the user or the database would hide that name.
    found.stream()
        .flatMap(String::lines)
        .filter(value -> !COMMON.matcher(value).matches() && !others.contains(value))
        .forEach(KNOWN::add);
  }

  /** Notes the credentials in a file that a node is given: its settings, keys or only word. */
  public static void rememberFile(String name, String text) {
    rememberText(text);
    for (Pattern context : FILE_CONTEXTS) {
      text.lines()
          .filter(line -> !line.strip().startsWith("#"))
          .flatMap(line -> context.matcher(line).results())
          .forEach(match -> rememberValue(match.group(1)));
    }
    PRIVATE_KEY.matcher(text).results().forEach(key -> rememberValue(key.group(1)));
    if (FILE.matcher(name).find() && text.strip().matches("\\S+")) {
      rememberValue(text);
    }
  }

  /** Notes the credentials that their context reveals in a text, such as the body of a login. */
  public static void rememberText(String text) {
    text.lines().forEach(line -> remember(List.of(), Map.of("LINE", line)));
  }

  /** Notes the credential in an HTTP header, if its name suggests one. */
  public static void rememberHeader(String name, String value) {
    if (HEADER.matcher(name).find() && !value.contains("${")) {
      Stream.of(value.split(";"))
          .forEach(part -> rememberValue(part.strip().replaceFirst("^[\\w.-]+( +|=(?=[^=]))", "")));
    }
  }

  /** Notes a credential. */
  public static void rememberValue(String value) {
    value.lines().forEach(line -> remember(List.of(), Map.of("PASSWORD", line.strip())));
  }

  /** Returns the credentials that the nodes of this JVM were started with. */
  static List<String> known() {
    return List.copyOf(KNOWN);
  }

  /** Returns a command line without credentials, including those that contain spaces. */
  public static String command(List<String> words) {
    return redact(joined(words.stream().map(Secrets::redactScript).toList()));
  }

  /** Returns the value of a system property without credentials. */
  public static String property(String name, String value) {
    return !value.isEmpty() && PROPERTY.matcher(name).find() ? MASK : redactLine(value);
  }

  /** An argument that is no option may be a script, whose own quotes delimit its values. */
  private static String redactScript(String word) {
    return word.startsWith("-") ? word : redact(word);
  }

  private static String joined(List<String> words) {
    return words.stream()
        .map(word -> word.contains(" ") ? word.replaceFirst("(?s)(-\\S+?=)?(.+)", "$1'$2'") : word)
        .collect(Collectors.joining(" "));
  }

  /** Returns a text without credentials. A {@code reproduce:} line is kept, so that it runs. */
  public static String redact(String text) {
    return text.indexOf('\n') < 0
        ? redactLine(text)
        : Arrays.stream(text.split("\n", -1))
            .map(line -> line.startsWith("  reproduce: ") ? line : redactLine(line))
            .collect(Collectors.joining("\n"));
  }

  private static String redactLine(String line) {
    String safe = line;
    for (String known : KNOWN) {
      if (safe.contains(known)) {
        safe = safe.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(known) + "(?!\\p{Alnum})", MASK);
      }
    }
    for (Pattern context : contexts(line)) {
      safe = masked(context, safe);
    }
    return safe;
  }

  /** Returns the positions of the credentials that their context reveals in a line. */
  static BitSet positionsIn(String line) {
    var positions = new BitSet();
    for (Pattern context : contexts(line)) {
      context.matcher(line).results().forEach(match -> positions.set(match.start(1), match.end(1)));
    }
    return positions;
  }

  private static List<Pattern> contexts(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return HINTS.stream().anyMatch(lower::contains) ? CONTEXTS : List.of();
  }

  private static String masked(Pattern context, String line) {
    var safe = new StringBuilder();
    int end = 0;
    for (Matcher match = context.matcher(line); match.find(); end = match.end(1)) {
      boolean isQuoted = match.group(1).startsWith("\"");
      safe.append(line, end, match.start(1)).append(isQuoted ? "\"" + MASK + "\"" : MASK);
    }
    return safe.append(line, end, line.length()).toString();
  }

  /** Returns a copy of a JSON document with redacted messages. The values of ops are kept. */
  public static Map<String, @Nullable Object> redactMessages(Map<?, ?> json) {
    return fields(json, false);
  }

  private static Map<String, @Nullable Object> fields(Map<?, ?> json, boolean isMessage) {
    var safe = new LinkedHashMap<String, @Nullable Object>();
    for (Map.Entry<?, ?> field : json.entrySet()) {
      String name = String.valueOf(field.getKey());
      Object value = field.getValue();
      safe.put(
          isMessage ? redact(name) : name,
          name.equals("value") ? value : data(value, isMessage || MESSAGES.contains(name)));
    }
    return safe;
  }

  private static @Nullable Object data(@Nullable Object value, boolean isMessage) {
    if (value instanceof Map<?, ?> map) {
      return fields(map, isMessage);
    }
    if (value instanceof List<?> items) {
      var safe = new ArrayList<@Nullable Object>();
      items.forEach(item -> safe.add(data(item, isMessage)));
      return safe;
    }
    return isMessage && value instanceof String text ? redact(text) : value;
  }

  /** Returns the message of an exception without credentials, or null if it is null. */
  public static @Nullable String redactMessage(@Nullable String message) {
    return message == null ? null : redact(message);
  }

  /**
   * Returns the exception itself if its stack trace shows no credential. Otherwise, returns a
   * substitute with the same frames, and with redacted messages, causes and suppressed exceptions.
   */
  public static @Nullable Throwable redactCause(@Nullable Throwable cause) {
    return cause == null ? null : substitute(cause, MOST_CAUSES);
  }

  private static Throwable substitute(Throwable thrown, int depth) {
    var trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    if (redact(trace.toString()).equals(trace.toString())) {
      return thrown;
    }
    var safe = new RuntimeException(redact(thrown.toString()));
    safe.setStackTrace(thrown.getStackTrace());
    if (depth > 0) {
      Throwable cause = thrown.getCause();
      if (cause != null) {
        safe.initCause(substitute(cause, depth - 1));
      }
      for (Throwable suppressed : thrown.getSuppressed()) {
        safe.addSuppressed(substitute(suppressed, depth - 1));
      }
    }
    return safe;
  }
}
