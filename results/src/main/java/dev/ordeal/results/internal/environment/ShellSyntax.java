package dev.ordeal.results.internal.environment;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** The syntax of the commands that Ordeal prints for the user to paste into a shell. */
public enum ShellSyntax {
  /** The syntax of sh, bash and zsh. */
  POSIX {
    @Override
    public String quote(String text) {
      return POSIX_PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    @Override
    public String property(String name, String value) {
      return "-D" + quote(name) + "=" + quote(value);
    }

    @Override
    public String withVariables(Map<String, String> variables, String command) {
      var words = new StringJoiner(" ");
      variables.forEach((name, value) -> words.add(name + "=" + quote(value)));
      return words.add(command).toString();
    }
  },

  /**
   * The syntax that PowerShell and cmd have in common. PowerShell splits {@code -Da.b=c} at the dot
   * unless the whole argument is quoted, and cmd knows only double quotes.
   */
  WINDOWS {
    /* No form of a dollar sign or backtick works in both shells, so PowerShell is preferred. */
    @Override
    public String quote(String text) {
      if (WINDOWS_PLAIN.matcher(text).matches()) {
        return text;
      }
      return text.contains("$") || text.contains("`")
          ? "'" + text.replace("'", "''") + "'"
          : '"' + text.replace("\"", "\"\"") + '"';
    }

    @Override
    public String property(String name, String value) {
      return quote("-D" + name + "=" + value);
    }

    /* The shells set variables differently, but both can start cmd. */
    @Override
    public String withVariables(Map<String, String> variables, String command) {
      var script = new StringBuilder();
      variables.forEach((name, value) ->
          script.append("set " + name + "=" + value.replaceAll("[&|<>^]", "^$0") + "&& "));
      return variables.isEmpty() ? command : "cmd /c " + quote(script + command);
    }
  };

  private static final Pattern POSIX_PLAIN =
      Pattern.compile("[A-Za-z0-9_./:%+,-][A-Za-z0-9_./:=@%+,#-]*");
  private static final Pattern WINDOWS_PLAIN =
      Pattern.compile("[A-Za-z0-9_./\\\\][A-Za-z0-9_./\\\\:-]*");

  /** Returns the syntax for the operating system of this JVM. */
  public static ShellSyntax local() {
    return of(System.getProperties());
  }

  /** Returns the syntax for the operating system of a JVM with these system properties. */
  public static ShellSyntax of(Properties jvm) {
    return jvm.getProperty("os.name", "").startsWith("Windows") ? WINDOWS : POSIX;
  }

  /** Returns the text as one word, which is quoted if necessary. */
  public abstract String quote(String text);

  /** Returns the option that sets a system property. */
  public abstract String property(String name, String value);

  /** Returns a command that runs another with these environment variables. */
  public abstract String withVariables(Map<String, String> variables, String command);

  /** Returns the text that continues a command on the next line, if the shells agree on one. */
  public Optional<String> continuation() {
    return this == POSIX ? Optional.of(" \\") : Optional.empty();
  }

  /** Returns the command that runs a script in the working directory, such as {@code mvnw}. */
  public String script(String name) {
    return (this == POSIX ? "./" : ".\\") + name;
  }
}
