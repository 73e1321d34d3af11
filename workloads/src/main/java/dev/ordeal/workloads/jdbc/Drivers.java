package dev.ordeal.workloads.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Connects to a JDBC URL. An error never quotes the URL, which may contain a password in any
 * driver's syntax.
 */
final class Drivers {
  private static final Pattern SCHEME = Pattern.compile("(?:jdbc:)?\\w+:");

  private static final Pattern POSTGRES_HOSTS = Pattern.compile("jdbc:postgresql://[^/]*,");

  private Drivers() {}

  /**
   * Connects to a URL that may list a paused host, for which PostgreSQL's driver would wait without
   * end. The first attempt therefore gives each host only a second to respond. If that fails, the
   * hosts may just be slow, so the second has no such limit.
   */
  static Connection connectToAnyHost(String url, Properties properties) throws SQLException {
    if (!POSTGRES_HOSTS.matcher(url).lookingAt() || url.contains("socketTimeout=")) {
      return connect(url, properties);
    }
    var limited = new Properties();
    limited.putAll(properties);
    limited.setProperty("socketTimeout", "1");
    try {
      Connection connection = connect(url, limited);
      connection.setNetworkTimeout(Runnable::run, 0);
      return connection;
    } catch (SQLException _) {
      return connect(url, properties);
    }
  }

  static Connection connect(String url, Properties properties) throws SQLException {
    try {
      return DriverManager.getConnection(url, properties);
    } catch (SQLException failure) {
      String message = String.valueOf(failure.getMessage());
      if (message.startsWith("No suitable driver")) {
        throw new SQLException(noDriver(url), failure.getSQLState());
      }
      throw message.contains(url)
          ? new SQLException(
              message.replace(url, shown(url)), failure.getSQLState(), failure.getErrorCode())
          : failure;
    }
  }

  /** Throws an {@code IllegalArgumentException} if no driver accepts the URL. */
  static void require(String url) {
    try {
      var _ = DriverManager.getDriver(url);
    } catch (SQLException none) {
      throw new IllegalArgumentException(noDriver(url), none);
    }
  }

  private static String noDriver(String url) {
    return "no JDBC driver accepts the URL "
        + shown(url)
        + " (add the driver to the test class path, or correct the URL)";
  }

  private static String shown(String url) {
    Matcher scheme = SCHEME.matcher(url);
    return (scheme.lookingAt() ? scheme.group() : "") + "...";
  }
}
