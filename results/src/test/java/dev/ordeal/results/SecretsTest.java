package dev.ordeal.results;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.results.internal.secrets.CommandText;
import dev.ordeal.results.internal.secrets.SecretBytes;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.run.Conclusion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "app --password=# --port 1",
        "app --db-password # --port 1",
        "app --pass # --token #",
        "java -Dspring.datasource.password=# Main",
        "mysqladmin ping -uroot -p# -h db",
        "redis-cli -p 6379 -a # ping",
        "[redis-cli, -a, #, ping]",
        "redis-server --requirepass #",
        "curl -fsu admin:# http://app:80/",
        "curl --user 'admin:#' http://app:80/",
        "amqp://guest:#@mq:5672/ redis://:#@cache",
        "app --user ada:# --port 1",
        "redis-server --user app on ># allkeys",
        "jdbc:oracle:thin:scott/#@db",
        "jdbc:postgresql://db:5432/shop?user=a@b&password=#&ssl=true",
        "http://app/health?token=#&key=7",
        "sh -c 'PGPASSWORD=# psql -p 5432'",
        "VAULT_TOKEN=# AWS_SECRET_ACCESS_KEY=#",
        "PlainLoginModule required username=\"a\" password=\"#\" user_a=\"#\";",
        "curl -H 'Authorization: Bearer #' app",
        "{\"password\":\"#\",\"user\":\"a\"}"
      })
  void only_the_credential_is_replaced(String template) {
    String safe = template.replace("#", "***");
    for (String secret : List.of("abc", "s3$c@r&t!")) {
      assertThat(Secrets.redact(template.replace("#", secret))).isEqualTo(safe);
    }
    assertThat(Secrets.redact(safe)).isEqualTo(safe);
  }

  @Test
  void a_password_is_known_from_a_go_data_source_and_in_its_decoded_form() {
    Secrets.remember(
        List.of("app", "root:gopher-one@tcp(db:3306)/shop"),
        Map.of("DB", "postgres://app:p%40ss%2Fword@db/shop", "CREDS", "other-one"));
    assertThat(Secrets.redact("gopher-one, p@ss/word, other-one")).isEqualTo("***, ***, ***");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pg_isready -p 5432 -U shop",
        "docker run --user 1000:1000 app",
        "mysql -P3306 -p shop",
        "psql --no-password shop",
        "write token 17 {token=17, key=k1} PUT /lock?token=17&fencing_token=a1",
        "password authentication failed (using password: YES)",
        "POSTGRES_PASSWORD_FILE=/run/db bypass=true",
        "failed\n  reproduce: mvn test -Dordeal.plan='kill one when logs password=wrong'"
      })
  void other_text_is_kept(String text) {
    assertThat(Secrets.redact(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          app|--password|a b|--secret=c d|-v => app --password *** --secret=*** -v
          app|serve|--licence|gold|--pin=abc => app serve --licence *** --pin=***
          app|-pgold|FEE=gold => app -p*** FEE=***
          app|--port|8080|--peer=127.0.0.1:80 => app --port 8080 --peer=127.0.0.1:80
          app|--sync|yes => app --sync yes
          app|--password|1234|https://gold@host => app --password *** ***
          java|-Xmx64m|-XX:+UseSerialGC => java -Xmx64m -XX:+UseSerialGC
          java|-Da.b=gold|com.shop.Main => java -Da.b=*** com.shop.Main
          """)
  void a_command_shows_only_harmless_values(String words, String shown) {
    assertThat(CommandText.of(List.of(words.split("\\|")))).isEqualTo(shown);
  }

  @Test
  void names_paths_and_addresses_that_a_node_receives_stay_readable(@TempDir Path folder) {
    var values =
        List.of(
            "org.apache.logging.Log4j2Config",
            "com.shop.S3ClientFactory",
            "order-events-2027",
            "jdbc:postgresql://127.0.0.1:54321/shop?ssl=false",
            folder.resolve("3fa9c2d17b5e").toString());
    values.forEach(value -> Secrets.remember(List.of("app", value), Map.of("SETTING", value)));
    Secrets.remember(List.of(), Map.of("OLDPWD", folder.toString()));
    assertThat(values).allMatch(value -> Secrets.redact(value).equals(value));
  }

  @Test
  void the_value_of_a_variable_is_replaced_anywhere_unless_it_is_a_common_word() {
    Secrets.remember(List.of(), Map.of("DB_PASSWORD", "k9-unique", "PGPASSWORD", "postgres"));
    assertThat(Secrets.redact("postgres rejects k9-unique")).isEqualTo("postgres rejects ***");
  }

  @Test
  void an_exception_is_replaced_only_if_it_shows_a_credential() {
    var harmless = new IOException("refused");
    assertThat(Secrets.redactCause(harmless)).isSameAs(harmless);
    var thrown = new IllegalStateException("outer", new IOException("password=a", harmless));
    thrown.addSuppressed(new IOException("secret=b"));
    assertThat(Secrets.redactCause(thrown))
        .hasStackTraceContaining("IOException: password=***")
        .hasStackTraceContaining("IOException: secret=***")
        .hasRootCauseMessage("refused");
  }

  @Test
  void no_result_file_has_a_credential(@TempDir Path store) throws IOException {
    RunFolder run = Samples.store(RunStore.at(store), "lock", History.parse(Samples.CORRECT));
    Files.writeString(run.logs().resolve("n1.log"), "1.0 connecting with password=hunter2\n");
    run.conclude(Conclusion.setupFailure("command: app --password hunter2", Samples.END));
    for (String file : List.of("verdict.json", "verdict.txt", "report.html")) {
      assertThat(Files.readString(run.directory().resolve(file)))
          .as(file)
          .contains("--password ***")
          .doesNotContain("hunter2");
    }
  }

  @Test
  void the_credentials_of_common_file_formats_are_known() {
    Secrets.rememberFile(
        "settings",
        """
        jwt:
          secret: made-up-1 # a comment
        <password>made-up-2</password>
        user bob on >made-up-3 >made-up-4 ~*
        localhost:5432:db:bob:made-up-5
        # uses password authentication
        name: harmless-6
        """);
    assertThat(Secrets.redact("made-up-1 made-up-2 made-up-3 made-up-4 made-up-5"))
        .doesNotContain("made-up");
    assertThat(Secrets.redact("authentication harmless-6")).doesNotContain("*");
  }

  @Test
  void a_credential_is_overwritten_across_the_blocks_of_a_file(@TempDir Path folder)
      throws IOException {
    String secret = "p\u00e4ss-4711-across";
    Secrets.rememberFile("app.yaml", "db:\n  password: " + secret);
    for (int before : new int[] {0, 5, 17, 20}) {
      String padding = "x".repeat((1 << 20) - before);
      Path log = Files.writeString(folder.resolve("log"), padding + secret + "y" + secret);
      var copy = new ByteArrayOutputStream();
      assertThat(SecretBytes.copy(log, copy::write)).isTrue();
      assertThat(copy.toString(UTF_8).substring(padding.length() - 1))
          .isEqualTo("x" + "*".repeat(17) + "y" + "*".repeat(17));
    }
  }

  @Test
  void a_log_loses_short_passwords_and_unknown_cookies() {
    byte[] log =
        """
        POST /login {"user":"admin","password":"admin"}
        Cookie: a=b; sid=f00 from admin
        password authentication failed
        """
            .getBytes(UTF_8);

    SecretBytes.maskLog(log);

    assertThat(new String(log, UTF_8))
        .isEqualTo(
            """
            POST /login {"user":"admin","password":"*****"}
            Cookie: a=********** from admin
            password authentication failed
            """);
  }
}
