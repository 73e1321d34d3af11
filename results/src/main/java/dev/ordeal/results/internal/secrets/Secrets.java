package dev.ordeal.results.internal.secrets;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  static final String MASK = "***";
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
              "(?<![\\w.-])[\\w.-]++:([^\\s@]{1,200})@(?:tcp|unix)\\(",
              "--user (?:\\S++ ){0,20}?on (?:\\S++ ){0,20}?>([^\\s']++)",
              "--user(?:=|" + GAP + ")[\\w.-]++:(?!//)" + NO_NUMBER + VALUE,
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
          ("@ pass pwd secret credential auth key token identified user_ --user -p -a curl"
                  + " etcdctl cookie")
              .split(" "));

  /** A name that suggests a credential. A value that is masked needlessly does little harm. */
  private static final Pattern VARIABLE =
      Pattern.compile(
          NAME
              + "|(?:(?i:token|key|authorization|cookie|signature|creds"
              + "|(?<![a-z])(?:pass|pw|auth|sig|salt))"
              + "|Pass|Pw|Auth|Sig|Salt)\\d*$");

  /** A setting within a command, a URL or a variable, whose name is the first group. */
  private static final Pattern SETTING =
      Pattern.compile("(?<![\\w.-])(-[\\w.-]++(?= [^-])|[\\w.-]++(?==))[= ]" + VALUE);

  /** A URL that has a token in place of a user's name and password. */
  private static final Pattern URL_TOKEN = Pattern.compile("://([^\\s:/@]++)@");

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

  private Secrets() {}

  /** Returns the context of an option that takes a credential only in certain programs. */
  private static String option(String programs, String option) {
    return "\\b(?:" + programs + ")(?=" + GAP + ")[^|;]{0,500}?\\s[\"']?" + option + VALUE;
  }

  /**
   * Notes the credentials that a node receives, so that they are also redacted without their
   * context. A value counts if its name suggests a credential, or if it looks generated.
   *
   * @param environment all variables, including those that the node inherits
   */
  public static void remember(List<String> command, Map<String, String> environment) {
    var found = new HashSet<String>();
    var others = new ArrayList<String>();
    others.add(joined(command));
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      Collection<String> kind = VARIABLE.matcher(variable.getKey()).find() ? found : others;
      kind.add(String.valueOf(variable.getValue()));
    }
    for (String text : Stream.concat(others.stream(), found.stream()).toList()) {
      labelledIn(text).forEach(found::add);
      SETTING
          .matcher(text)
          .results()
          .filter(setting -> VARIABLE.matcher(setting.group(1)).find())
          .forEach(setting -> found.add(unquoted(setting.group(2))));
      URL_TOKEN.matcher(text).results().forEach(url -> found.add(url.group(1)));
      ValueKinds.randomParts(text).forEach(Secrets::rememberValue);
    }
    // A password that equals the name of the user or the database would hide that name.
    others.forEach(found::remove);
    found.forEach(Secrets::rememberValue);
  }

  private static Stream<String> labelledIn(String text) {
    return contexts(text).stream()
        .flatMap(context -> context.matcher(text).results())
        .map(match -> unquoted(match.group(1)));
  }

  private static String unquoted(String value) {
    return value.replaceAll("^[\"']|[\"']$", "");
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
    text.lines().flatMap(Secrets::labelledIn).forEach(Secrets::rememberValue);
  }

  /** Notes the credential in an HTTP header, if its name suggests one. */
  public static void rememberHeader(String name, String value) {
    if (HEADER.matcher(name).find() && !value.contains("${")) {
      Stream.of(value.split(";"))
          .forEach(part -> rememberValue(part.strip().replaceFirst("^[\\w.-]+( +|=(?=[^=]))", "")));
    }
  }

  /** Notes the parts of a request's header that look generated, if an error has repeated them. */
  public static void rememberRepeated(String header, String error) {
    ValueKinds.randomParts(header).filter(error::contains).forEach(Secrets::rememberValue);
  }

  /** Notes a credential. */
  public static void rememberValue(String value) {
    Stream.concat(value.lines(), decoded(value).stream())
        .map(String::strip)
        .filter(line -> !COMMON.matcher(line).matches() && !ValueKinds.isPath(line))
        .forEach(KnownSecrets::add);
  }

  /** A node may print the password of a URL as its driver has decoded it. */
  private static Optional<String> decoded(String value) {
    try {
      return Optional.of(URLDecoder.decode(value, StandardCharsets.UTF_8))
          .filter(_ -> value.contains("%"));
    } catch (IllegalArgumentException notEncoded) {
      return Optional.empty();
    }
  }

  /** Returns the value of a system property without credentials, which it also notes. */
  public static String property(String name, String value) {
    if (!value.isEmpty() && VARIABLE.matcher(name).find()) {
      return MASK;
    }
    remember(List.of(), Map.of(name, value));
    return redactLine(value);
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
    BitSet known = KnownSecrets.positionsIn(line);
    var rest = new StringBuilder();
    int end = 0;
    for (int at = known.nextSetBit(0); at >= 0; at = known.nextSetBit(end)) {
      rest.append(line, end, at).append(MASK);
      end = known.nextClearBit(at);
    }
    String safe = end == 0 ? line : rest.append(line, end, line.length()).toString();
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
