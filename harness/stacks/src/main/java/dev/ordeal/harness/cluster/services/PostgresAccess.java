package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.servers.PostgresAdmin;

/**
 * Separates PostgreSQL's superuser, whose password only this JVM has, from the role {@code
 * postgres} of the clients, which needs no password and resembles that of a managed service.
 */
final class PostgresAccess {
  static final String RULES_FILE = "pg_hba.conf";
  static final String VERIFIER_FILE = "admin.verifier";

  /** A setting of the server that makes the clients' role a superuser. */
  static final String ADMIN_ACCESS = "ordeal.admin_access";

  /** A query for whether {@link #SET_UP} has run. No client can change its result. */
  static final String IS_SET_UP =
      "select rolsuper from pg_roles where rolname = 'pg_execute_server_program'";

  /**
   * Creates the clients' role. Before PostgreSQL 16, whoever may create roles can join any role but
   * a superuser, so the roles that reach the machine become superusers. A role that may replicate
   * can load any library as an output plugin, unless the server has a list of those.
   */
  static final String SET_UP =
      """
      do $$
      declare
        version int := current_setting('server_version_num');
        predefined name;
      begin
        update pg_authid set rolsuper = true where rolname in
          ('pg_execute_server_program', 'pg_read_server_files', 'pg_write_server_files');
        create role postgres login createdb createrole bypassrls;
        alter database postgres owner to postgres;
        for predefined in select rolname from pg_roles where rolname in ('pg_monitor',
          'pg_signal_backend', 'pg_read_all_data', 'pg_write_all_data', 'pg_checkpoint')
        loop
          execute 'grant ' || predefined || ' to postgres with admin option';
        end loop;
        if version < 150000 then
          alter schema public owner to postgres;
        else
          execute 'grant set on parameter session_replication_role to postgres';
        end if;
        if version >= 160000 then
          alter role postgres set createrole_self_grant = 'set, inherit';
        end if;
        if exists(select from pg_settings where name = 'output_plugin_libraries') then
          alter role postgres replication;
        end if;
        if current_setting('%s', true) = 'on' then
          alter role postgres superuser replication;
        end if;
      end $$
      """
          .formatted(ADMIN_ACCESS);

  private static final String RULES =
      """
      host all,replication %s all scram-sha-256
      host all,replication all all trust
      """
          .formatted(PostgresAdmin.USER);

  private PostgresAccess() {}

  /** Returns a copy of a server with the files that {@code initdb} and the server read. */
  static Service withFiles(Service server) {
    return server.file(RULES_FILE, RULES).file(VERIFIER_FILE, PostgresAdmin.verifier() + "\n");
  }
}
