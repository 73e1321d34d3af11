package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.services.LaunchSteps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Creates the system tables of MariaDB or MySQL, and runs it without the machine's settings. */
record MysqlLaunchSteps(InstalledPrograms programs) implements LaunchSteps {
  private static final String FOLDER = "mysql";

  /**
   * The options that are fixed when the data is created. Others must not apply then: a port would
   * prevent the reuse of the data, and a binary log would record the system tables.
   */
  private static final Pattern FIXED =
      Pattern.compile(
          "--(loose-)?(lower-case-table-names|default-authentication-plugin"
              + "|aria-(block-size|log-dir-path)"
              + "|innodb-(page-size|data-file-path|data-home-dir|log-group-home-dir"
              + "|undo-directory|undo-tablespaces))(=.*)?");

  @Override
  public List<String> prepare(
      Path data, List<String> command, Map<String, String> environment, Initializer initializer) {
    Path server = Path.of(command.get(0));
    boolean isMariaDb = String.valueOf(server.getFileName()).startsWith("mariadbd");
    // Without the dot, the path would be relative to the installation.
    var words = new ArrayList<>(List.of(command.get(0), "--no-defaults", "--datadir=./" + FOLDER));
    if (programs.platform().isRoot()) {
      words.add("--user=root");
    }
    // The default redo log of about 100 MiB is written in full for each node.
    words.add(isMariaDb ? "--innodb-log-file-size=16M" : "--loose-innodb-redo-log-capacity=16M");

    var creation = new ArrayList<>(words);
    if (isMariaDb) {
      creation.set(0, programs.mariadbInstaller(server).toString());
      // With a user, the script also changes the owners of installed plugins.
      creation.remove("--user=root");
      // Its test database comes with anonymous users, which would shadow those of the test.
      creation.addAll(
          List.of(
              "--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve"));
    } else {
      creation.add("--initialize-insecure");
      words.add("--loose-mysqlx=0");
    }
    creation.addAll(fixedOptions(command));
    initializer.create(FOLDER, creation);

    words.addAll(command.subList(1, command.size()));
    return words;
  }

  /** A name may have underscores, and its value may be the next argument. */
  private static List<String> fixedOptions(List<String> command) {
    var options = new ArrayList<String>();
    for (int i = 1; i < command.size(); i++) {
      String word = command.get(i);
      if (FIXED.matcher(word.replace('_', '-')).matches()) {
        boolean isSplit =
            !word.contains("=") && i + 1 < command.size() && !command.get(i + 1).startsWith("-");
        options.addAll(command.subList(i, isSplit ? i + 2 : i + 1));
      }
    }
    return options;
  }
}
