package shop;

import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;

/** Runs the PostgreSQL and Redis programs that are installed on this machine. */
final class Servers {
  private Servers() {}

  /** Starts in the node's data folder, which survives a kill. */
  private static final String POSTGRES =
      """
      set -e
      for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done
      if [ "$(id -u)" = 0 ]; then # PostgreSQL does not run as root
        chown postgres .
        as="setpriv --reuid=postgres --regid=postgres --clear-groups"
        $as test -w "$PWD" || { echo "postgres cannot reach $PWD: set ORDEAL_RESULTS"; exit 1; }
      fi
      [ -d pg ] || $as initdb pg --username=postgres --auth=trust --no-sync --no-locale
      exec $as postgres -D pg -h ${host} -p ${port} -k '' -c fsync=off
      """;

  static Service postgres(String name) {
    return Service.process(name, "sh", "-c", POSTGRES)
        .readyWhenLogged("ready to accept connections")
        .probe(Question.postgresql());
  }

  /** Returns a Redis server that keeps its data when it is killed, as a broker must. */
  static Service redis(String name) {
    return Service.process(name, "redis-server", "--bind", "${host}", "--port", "${port}")
        .arguments("--appendonly", "yes", "--appendfsync", "no")
        .readyWhenLogged("Ready to accept connections")
        .probe(Question.redis());
  }
}
