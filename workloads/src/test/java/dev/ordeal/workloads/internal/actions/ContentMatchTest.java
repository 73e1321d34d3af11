package dev.ordeal.workloads.internal.actions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentMatchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"n":0} | {} | true | true
          {"n":0} | {"n":null} | true | false
          {"n":[]} | {"n":null} | true | true
          [1,false] | [1,null] | true | true
          [1,false] | [1,null] | false | false
          """)
  void zero_may_be_omitted_but_not_null(
      String sent, String stored, boolean mayOmit, boolean isEqual) {
    assertThat(new ContentMatch().matches(JsonFields.parsed(sent), stored, mayOmit))
        .isEqualTo(isEqual);
  }

  @Test
  void a_null_at_a_pointer_is_no_omitted_field() {
    var fields = List.of("/order/count");
    String one = "{\"order\":{\"count\":1}}";
    assertThat(JsonFields.ALL.rows(List.of(one, one.replace("1", "null")), fields).omitsFields())
        .isFalse();
    assertThat(JsonFields.ALL.rows(List.of(one, "{\"order\":{}}"), fields).omitsFields()).isTrue();
  }
}
