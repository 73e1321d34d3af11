package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.services.LaunchSteps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates the system tables of MariaDB or MySQL, and runs it without the machine's settings. */
record MysqlLaunchSteps(InstalledPrograms programs) implements LaunchSteps {
  private static final String FOLDER = "mysql";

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
    initializer.create(FOLDER, creation);

    words.addAll(command.subList(1, command.size()));
    return words;
  }
}
