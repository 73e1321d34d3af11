package dev.ordeal.workloads.jdbc;

/**
 * The database-specific SQL statements that the JDBC clients use to write a row that may not exist
 * yet (an upsert). The placeholder {@code {table}} stands for a table with a key column {@code k}
 * and a text column {@code v}. The placeholders {@code {key}} and {@code {value}} stand for the
 * data to write. If a statement changes no row, a plain insert follows.
 *
 * <p>The dialects for Oracle and SQL Server follow their manuals, and are tested only on H2. The
 * standard dialect stores a row's text in a {@code varchar(16000)}.
 *
 * @param text the column type for a text of several thousand characters
 * @param write the statement that sets the text of a row
 * @param append the statement that appends to the text of a row
 */
public record Dialect(String text, String write, String append) {

  /**
   * The dialect for standard SQL, which writes a row by an update, followed by an insert if the row
   * did not exist.
   */
  public static final Dialect STANDARD =
      new Dialect(
          "varchar(16000)",
          "update {table} set v = {value} where k = {key}",
          "update {table} set v = v || {value} where k = {key}");

  /** PostgreSQL and compatible databases. */
  public static final Dialect POSTGRESQL =
      new Dialect(
          "text",
          "insert into {table} (k, v) values ({key}, {value})"
              + " on conflict (k) do update set v = excluded.v",
          "insert into {table} (k, v) values ({key}, {value})"
              + " on conflict (k) do update set v = {table}.v || excluded.v");

  /** MySQL and MariaDB. */
  public static final Dialect MYSQL =
      new Dialect(
          "longtext",
          "insert into {table} (k, v) values ({key}, {value})"
              + " on duplicate key update v = values(v)",
          "insert into {table} (k, v) values ({key}, {value})"
              + " on duplicate key update v = concat(v, values(v))");

  /**
   * The SQL dialect for Oracle, where a {@code varchar2} column holds at most 4,000 bytes by
   * default.
   */
  public static final Dialect ORACLE = new Dialect("clob", STANDARD.write, STANDARD.append);

  /**
   * The SQL dialect for SQL Server, where a {@code varchar(n)} column holds at most 8,000 bytes and
   * strings are concatenated with {@code +}.
   */
  public static final Dialect SQL_SERVER =
      new Dialect(
          "varchar(max)", STANDARD.write, "update {table} set v = v + {value} where k = {key}");

  /** Returns the dialect for the product name that a driver reports. */
  static Dialect of(String product) {
    return switch (product) {
      case "PostgreSQL" -> POSTGRESQL;
      case "MySQL", "MariaDB" -> MYSQL;
      case "Oracle" -> ORACLE;
      case "Microsoft SQL Server" -> SQL_SERVER;
      default -> STANDARD;
    };
  }
}
