package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.services.LaunchSteps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Creates the system tables of MariaDB or MySQL, and runs it without the machine's settings.
 *
 * @param isRestricted whether {@code root} loses the privileges that reach the machine
 */
record MysqlLaunchSteps(InstalledPrograms programs, boolean isRestricted) implements LaunchSteps {
  static final String RESTRICTION_FILE = "restrict.sql";

  /**
   * Replaces all accounts named root. Only the most specific grant applies to a database, so the
   * new one cannot change the system's. Another account would not have that limit, so root can
   * neither create accounts nor grant privileges.
   */
  static final String RESTRICTION =
      """
      FLUSH PRIVILEGES;
      SET @roots = (SELECT GROUP_CONCAT('root@', QUOTE(host)) FROM mysql.user WHERE user = 'root');
      SET @removal = CONCAT('DROP USER ', @roots);
      PREPARE removal FROM @removal;
      EXECUTE removal;
      CREATE USER root;
      GRANT PROCESS, RELOAD, SHOW DATABASES, REPLICATION CLIENT, REPLICATION SLAVE ON *.* TO root;
      GRANT ALL ON `%`.* TO root;
      GRANT SELECT ON mysql.* TO root;
      GRANT SELECT, EXECUTE ON sys.* TO root;
      """;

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
    if (isRestricted) {
      // MySQL resolves a relative path from its own folder, which is within the node's.
      creation.add((isMariaDb ? "--extra-file=" : "--init-file=../") + RESTRICTION_FILE);
      // MariaDB would let any user put a table into any folder, with DATA DIRECTORY.
      words.addAll(isMariaDb ? List.of("--skip-symbolic-links") : List.of());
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
