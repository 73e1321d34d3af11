package dev.ordeal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointNameTest {

  @ParameterizedTest
  @CsvSource({
    "after Connection.commit at Orders.java:57, true, Connection.commit, Orders.java:57, false",
    "before file write at Log.java, false, file write, Log.java, false",
    "before socket read, false, socket read, '', false",
    "after shop.Orders$Row.confirm, true, shop.Orders$Row.confirm, '', true",
    "before Main.run at Main.java:3, false, Main.run, Main.java:3, true"
  })
  void a_name_is_parsed_and_written_again(
      String text, boolean isAfter, String call, String site, boolean isOfMethod) {
    var name = PointName.parse(text);

    assertThat(name).isEqualTo(new PointName(isAfter, call, site));
    assertThat(name.isOfMethod()).isEqualTo(isOfMethod);
    assertThat(name.text()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "after",
        "file write",
        "during file write",
        "before file read",
        "before confirm",
        "before shop..confirm",
        "before shop.Orders.confirm()",
        "before java.util.ArrayList.get"
      })
  void a_text_that_names_no_point_is_rejected_with_the_choices(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PointName.parse(text))
        .withMessageContaining("file sync")
        .withMessageEndingWith("but was '" + text + "'");
  }

  @Test
  void a_name_may_have_a_caller() {
    String text = "after file create at Io.java:1 via Job.java:2";
    var name = new PointName(true, "file create", "Io.java:1").via("Job.java:2");

    assertThat(PointName.parse(text)).isEqualTo(name);
    assertThat(name.text()).isEqualTo(text);
  }

  @Test
  void a_site_matches_only_a_whole_file_or_line() {
    var file = PointName.parse("before file write at Log.java");
    var line = PointName.parse("before file write at Log.java:5");

    assertThat(file.isAt("Log.java:57")).isTrue();
    assertThat(file.isAt("TxnLog.java:57")).isFalse();
    assertThat(line.isAt("Log.java:5")).isTrue();
    assertThat(line.isAt("Log.java:57")).isFalse();
  }
}
