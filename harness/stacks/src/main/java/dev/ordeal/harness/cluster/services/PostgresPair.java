package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.servers.PostgresAdmin;
import dev.ordeal.harness.internal.services.LaunchSteps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A PostgreSQL primary and its streaming standby, which a {@link PostgresManager} manages. */
final class PostgresPair {
  private static final Duration QUICK = Duration.ofSeconds(2);

  /** The default of {@code wal_receiver_timeout} and {@code wal_sender_timeout}. */
  private static final Duration DEFAULT = Duration.ofSeconds(60);

  /**
   * Each start but that of the first primary is read-only, until the manager promotes the server.
   * One that the manager has marked is replaced by a copy of its peer. Root runs the programs as
   * {@link PostgresLaunchSteps} does, or with the gosu of its images. Since version 16, a standby
   * can refuse to reveal its password to an impostor. SIGINT ends the server without waiting for
   * its clients.
   */
  private static final String SCRIPT =
      """
      case $1 in
        */*) PATH=${1%/*}:$PATH ;;
        *) for bin in /usr/lib/postgresql/*/bin /usr/pgsql-*/bin; do PATH=$PATH:$bin; done ;;
      esac
      shift
      if [ "$ORDEAL_NUMBER" = 1 ]; then peer=${ORDEAL_PEERS#*,}; else peer=${ORDEAL_PEERS%,*}; fi
      peer="host=${peer%:*} port=${peer##*:} user=$PGUSER dbname=postgres connect_timeout=2"
      case $(postgres -V) in *") 1"[345]*) ;; *) peer="$peer require_auth=scram-sha-256" ;; esac
      data=$PWD as= stopping=
      if [ "$(id -u)" = 0 ]; then
        chown postgres . pg_hba.conf admin.verifier && exec 9<. && cd / || exit
        data=/dev/fd/9 as="setpriv --reuid=postgres --regid=postgres --clear-groups"
        ! command -v gosu >/dev/null || as="gosu postgres"
      fi
      pg=$data/pg new=$data/new
      trap 'stopping=yes; kill -INT $!' TERM
      run() {
        $as "$@" &
        wait $!
        status=$?
        [ -z "$stopping" ] || { wait; exit 0; }
        return $status
      }
      while :; do
        [ ! -e "$pg/rebuild" ] || { rm -rf "$new" && mv "$pg" "$new"; } || exit
        if [ ! -d "$pg" ] && [ "$ORDEAL_NUMBER" = 1 ] && [ ! -e "$data/started" ] &&
           ! pg_isready -q -d "$peer"; then
          rm -rf "$new"
          run initdb -D "$new" -U "$PGUSER" --pwfile="$data/admin.verifier" --auth=reject \
      --no-locale -E UTF8 || exit
          mv "$new" "$pg" || exit
        else
          until [ -d "$pg" ]; do
            rm -rf "$new"
            run pg_basebackup -d "$peer" -D "$new" -c fast && mv "$new" "$pg" || sleep 0.2
          done
          $as touch "$pg/standby.signal" || exit
        fi
        : >"$data/started"
        rm -f "$pg/in-sync"
        run postgres -D "$pg" -c unix_socket_directories= -c dynamic_shared_memory_type=mmap \
      -c hba_file="$data/pg_hba.conf" \
      -c primary_conninfo="$peer" -c wal_keep_size=1GB -c wal_retrieve_retry_interval=200ms \
      -c wal_receiver_timeout="$ORDEAL_TIMEOUT" -c wal_sender_timeout="$ORDEAL_TIMEOUT" "$@"
        [ -e "$pg/rebuild" ] || exit $status
      done
      """;

  private PostgresPair() {}

  static Service of(Service single, boolean isSynchronous, boolean isQuick) {
    Duration timeout = isQuick ? QUICK : DEFAULT;
    var steps = new InstalledServer("postgres", InstalledPrograms::postgres, new Steps());
    Service pair =
        ReplicatedServers.withNodes(
            single.with(single.spec().withLaunchSteps(steps)), 2, count -> count == 2, "2");
    return ReplicatedServers.wrapped(pair, SCRIPT)
        .environment("PGUSER", PostgresAdmin.USER)
        .environment("PGPASSWORD", PostgresAdmin.PASSWORD)
        .environment("ORDEAL_NUMBER", "${number}")
        .environment("ORDEAL_PEERS", "${addresses}")
        .environment("ORDEAL_TIMEOUT", timeout.toSeconds() + "s")
        .controller(nodes -> new PostgresManager(nodes, isSynchronous, timeout).run())
        .readyWhen(PostgresManager::isReady)
        .leaderWhen(PostgresManager::isPrimary)
        .connectedBy(
            new ConnectionString(
                "jdbc:postgresql://%s/postgres?user=postgres&targetServerType=primary", ""));
  }

  /** Only the script gets a signal. A shell may be unable to trap SIGINT and SIGQUIT. */
  private static final class Steps implements LaunchSteps {
    private final PostgresLaunchSteps single = new PostgresLaunchSteps(Platform.current());

    @Override
    public List<String> prepare(
        Path data, List<String> command, Map<String, String> environment, Initializer initializer) {
      single.prepareMachine(data, environment);
      return command;
    }

    @Override
    public Optional<String> stopSignal() {
      return Optional.of("TERM");
    }

    @Override
    public Optional<String> closingSignal() {
      return single.closingSignal().flatMap(any -> stopSignal());
    }

    @Override
    public void ended(Path data) {
      single.ended(data);
    }
  }
}
