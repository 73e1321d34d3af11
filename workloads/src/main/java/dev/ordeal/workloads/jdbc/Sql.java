package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.internal.DirectAddresses;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@linkplain Observer observers} from SQL queries. Each observation opens its own
 * connection, so it is not affected by an earlier restart of the database. An observer is named
 * after the first table of its query.
 */
public final class Sql {
  private static final String OUTSIDE_SUBQUERY = "(?![^(]*\\))";
  private static final Pattern LIMIT =
      Pattern.compile(
          "(?i)(?:\\blimit|\\bfetch\\s+(?:first|next)|^\\s*select\\s+top)\\s+(\\d{1,9})\\b"
              + OUTSIDE_SUBQUERY);
  private static final Pattern DESCENDING = Pattern.compile("(?i)\\bdesc\\b");
  private static final Pattern DISTINCT =
      Pattern.compile("(?i)\\s*select\\s+distinct\\b(?!\\s+on\\b)");
  private static final Pattern TABLE = Pattern.compile("(?i)\\bfrom\\s+[\"`]?([\\w.]+)");

  private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\w$]*");

  /** These name no table, and the words of a query are stored with the run. */
  private static final Pattern LITERAL = Pattern.compile("'[^']*'|--.*");

  /** Frees the connection of an observation that was abandoned, as when a lock blocks it. */
  private static final int QUERY_TIMEOUT_SECONDS = 60;

  private final ConnectionSource.Opener opener;

  private final ConnectionSource.Opener scripts;

  private Sql(ConnectionSource.Opener opener, ConnectionSource.Opener scripts) {
    this.opener = opener;
    this.scripts = scripts;
  }

  /**
   * Returns a source of observers for a JDBC URL. The placeholders {@code ${db.address}}, {@code
   * ${db.host}} and {@code ${db.port}} give the {@linkplain Node#direct direct address} of the
   * service or node {@code db}. {@code ${db.admin.port}} refers to its port named {@code admin}.
   *
   * @throws IllegalArgumentException if a placeholder is malformed
   */
  public static Sql at(String url) {
    return at(url, new Properties());
  }

  /** Returns a source of observers for a JDBC URL as in {@link #at(String)}, with credentials. */
  public static Sql at(String url, String user, String password) {
    var properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    return at(url, properties);
  }

  private static Sql at(String url, Properties properties) {
    var address = new DirectAddresses(url);
    var ofScripts = new Properties();
    ofScripts.putAll(properties);
    if (url.startsWith("jdbc:mysql:") || url.startsWith("jdbc:mariadb:")) {
      ofScripts.setProperty("allowMultiQueries", "true");
    }
    return new Sql(
        node -> Drivers.connectToAnyHost(address.filled(node), properties),
        node -> Drivers.connect(address.filled(node), ofScripts));
  }

  /** Returns a source of observers for a data source, which must not lead through a faulty link. */
  public static Sql of(DataSource source) {
    Objects.requireNonNull(source, "source");
    return new Sql(node -> source.getConnection(), node -> source.getConnection());
  }

  /**
   * Returns a hook for {@link Trial#setup} that runs and commits SQL scripts, in order. The
   * database parses each script as a whole. If it accepts only single statements, as Oracle does,
   * pass each as a script.
   */
  public Trial.SetupHook script(String... texts) {
    var all = List.of(texts);
    return nodes -> {
      try (Connection connection = scripts.open(nodes.get(0));
          Statement statement = connection.createStatement()) {
        connection.setAutoCommit(true);
        boolean isSqlite = connection.getMetaData().getDatabaseProductName().equals("SQLite");
        for (String text : all) {
          if (isSqlite) {
            // Its execute ignores all statements but the first.
            statement.executeUpdate(text);
          } else {
            execute(statement, text);
          }
        }
      }
    };
  }

  /** Returns a hook that runs the {@linkplain #script(String...) script} in a UTF-8 file. */
  public Trial.SetupHook script(Path file) {
    return nodes -> script(Files.readString(file).replaceFirst("^\\uFEFF", "")).run(nodes);
  }

  /** Some drivers report the error of a later statement only with its result. */
  private static void execute(Statement statement, String script) throws SQLException {
    boolean hasRows = statement.execute(script);
    while (hasRows || statement.getUpdateCount() >= 0) {
      hasRows = statement.getMoreResults();
    }
  }

  /**
   * Returns the observer of an effect. The query must return one column, with the action's id once
   * for each occurrence of the effect.
   */
  public Observer ids(String query) {
    return new Query(this, query, Shape.IDS);
  }

  /**
   * Returns an observer with the rows of a query, in order: a scalar for one column, and a list for
   * several. Use it for views, states, events and the runs of a job.
   */
  public Observer rows(String query) {
    return new Query(this, query, Shape.ROWS);
  }

  /** Returns the observer of an invariant, which every row of the query violates. */
  public Observer noRows(String query) {
    return new Query(this, query, Shape.OFFENCES);
  }

  private enum Shape {
    IDS,
    ROWS,
    OFFENCES
  }

  private record Query(Sql sql, String text, Shape shape) implements Observer {
    Query {
      if (text.isBlank()) {
        throw new IllegalArgumentException("query must not be blank");
      }
    }

    @Override
    public String name() {
      Matcher table = TABLE.matcher(text);
      return table.find() ? table.group(1) : "";
    }

    @Override
    public Collection<?> observe(Node node) throws SQLException {
      var queried = ObserverContext.current().queried();
      WORD.matcher(LITERAL.matcher(text).replaceAll(" "))
          .results()
          .forEach(word -> queried.add(word.group().toLowerCase(Locale.ROOT)));
      try (Connection connection = sql.opener.open(node);
          Statement statement = connection.createStatement()) {
        statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
        try (ResultSet rows = statement.executeQuery(text)) {
          // An effect that must show duplicates rejects a set.
          return shape != Shape.OFFENCES && DISTINCT.matcher(text).lookingAt()
              ? read(rows).distinct()
              : read(rows);
        }
      }
    }

    private RowList read(ResultSet rows) throws SQLException {
      int columns = rows.getMetaData().getColumnCount();
      if (shape == Shape.IDS && columns != 1) {
        throw new SQLException("the query must return one column, the id, but returns " + columns);
      }
      var all = new RowList(shape == Shape.ROWS ? columns : 1);
      while (rows.next()) {
        all.addRow(
            switch (shape) {
              case IDS -> Collections.singletonList(rows.getString(1));
              case ROWS -> cells(rows, columns);
              case OFFENCES -> Collections.singletonList(row(rows, columns));
            });
      }
      all.partial(limitedTo(all.size()));
      return columns < 2 ? all : all.unordered(sortedBy(rows.getMetaData().getColumnLabel(2)));
    }

    /**
     * Returns a reason if the query has reached its limit. The newest rows may include all of the
     * run, so the checker decides about those.
     */
    private Optional<String> limitedTo(int size) {
      Matcher limit = LIMIT.matcher(text);
      return limit.find()
              && Integer.parseInt(limit.group(1)) == size
              && !DESCENDING.matcher(text).find()
          ? Optional.of("the query has reached its limit of " + size + " rows. Remove the limit")
          : Optional.empty();
    }

    /** Returns a reason if the query sorts by its second column, which hides any wrong order. */
    private Optional<String> sortedBy(String column) {
      var sorting = "(?is).*\\border\\s+by\\s+([^()]*,\\s*)?(\\w+\\.)?(2|%s)\\b[^()]*";
      var problem =
          "the query sorts by %s, so it cannot show a wrong order. Sort by the order of arrival,"
              + " such as an identity column";
      return Optional.of(problem.formatted(column))
          .filter(any -> text.matches(sorting.formatted(Pattern.quote(column))));
    }

    /** Drivers print booleans and times in their own formats, so these are converted here. */
    private static List<@Nullable Object> cells(ResultSet rows, int columns) throws SQLException {
      var cells = new ArrayList<@Nullable Object>();
      for (int column = 1; column <= columns; column++) {
        Object value = rows.getObject(column);
        if (value instanceof Timestamp time) {
          cells.add(time.toInstant().toString());
        } else if (value instanceof OffsetDateTime time) {
          cells.add(time.toInstant().toString());
        } else {
          cells.add(value instanceof Boolean ? value : rows.getString(column));
        }
      }
      return cells;
    }

    private static Map<String, @Nullable Object> row(ResultSet rows, int columns)
        throws SQLException {
      var row = new LinkedHashMap<String, @Nullable Object>();
      for (int column = 1; column <= columns; column++) {
        String label = rows.getMetaData().getColumnLabel(column);
        Object value = rows.getObject(column);
        boolean isPlain =
            value instanceof Long || value instanceof Integer || value instanceof Boolean;
        row.put(
            row.containsKey(label) ? label + "-" + column : label,
            isPlain ? value : rows.getString(column));
      }
      return row;
    }
  }
}
