package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Observer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");
  private static final Pattern ADDRESS =
      Pattern.compile("([^.]+)(?:\\.([^.]+))?\\.(address|host|port)");
  private static final Pattern DISTINCT =
      Pattern.compile("(?i)\\s*select\\s+distinct\\b(?!\\s+on\\b)");
  private static final Pattern TABLE = Pattern.compile("(?i)\\bfrom\\s+[\"`]?([\\w.]+)");

  /** Frees the connection of an observation that was abandoned, as when a lock blocks it. */
  private static final int QUERY_TIMEOUT_SECONDS = 60;

  private final ConnectionSource.Opener opener;

  private Sql(ConnectionSource.Opener opener) {
    this.opener = opener;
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
    PLACEHOLDER.matcher(url).results().forEach(found -> parsed(found.group(1)));
    return new Sql(node -> Drivers.connect(filled(url, node), properties));
  }

  /** Returns a source of observers for a data source, which must not lead through a faulty link. */
  public static Sql of(DataSource source) {
    Objects.requireNonNull(source, "source");
    return new Sql(node -> source.getConnection());
  }

  private static Matcher parsed(String placeholder) {
    Matcher parts = ADDRESS.matcher(placeholder);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "unknown placeholder ${%s}: name a service, as in ${db.address}, ${db.host} or ${db.port}"
              .formatted(placeholder));
    }
    return parts;
  }

  private static String filled(String url, Node node) {
    return PLACEHOLDER
        .matcher(url)
        .replaceAll(found -> Matcher.quoteReplacement(value(parsed(found.group(1)), node)));
  }

  private static String value(Matcher parts, Node node) {
    var at =
        parts.group(2) == null
            ? node.direct(parts.group(1))
            : node.direct(parts.group(1), parts.group(2));
    return switch (parts.group(3)) {
      case "host" -> at.host();
      case "port" -> String.valueOf(at.port());
      default -> at.toString();
    };
  }

  /**
   * Returns the observer of an effect. The query must return one column, with the action's id once
   * for each occurrence of the effect.
   */
  public Observer ids(String query) {
    return new Query(this, query, true);
  }

  /** Returns the observer of an invariant, which every row of the query violates. */
  public Observer noRows(String query) {
    return new Query(this, query, false);
  }

  private record Query(Sql sql, String text, boolean isOfIds) implements Observer {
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
      try (Connection connection = sql.opener.open(node);
          Statement statement = connection.createStatement()) {
        statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
        try (ResultSet rows = statement.executeQuery(text)) {
          // An effect that must show duplicates rejects a set.
          return isOfIds && DISTINCT.matcher(text).lookingAt()
              ? new LinkedHashSet<>(read(rows))
              : read(rows);
        }
      }
    }

    private List<@Nullable Object> read(ResultSet rows) throws SQLException {
      int columns = rows.getMetaData().getColumnCount();
      if (isOfIds && columns != 1) {
        throw new SQLException("the query must return one column, the id, but returns " + columns);
      }
      var all = new ArrayList<@Nullable Object>();
      while (rows.next()) {
        all.add(isOfIds ? rows.getString(1) : row(rows, columns));
      }
      return all;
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
