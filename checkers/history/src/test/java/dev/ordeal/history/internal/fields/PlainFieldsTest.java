package dev.ordeal.history.internal.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the strict and the lenient reader treat the same malformed data. */
class PlainFieldsTest {
  private static final Object DATA =
      Map.of(
          "run",
          Map.of("rows", List.of(Map.of("n", 1L), Map.of("n", "x"))),
          "mixed",
          List.of("a", 2L),
          "big",
          1L << 40);

  @Test
  void a_strict_reader_names_the_path_of_the_field() {
    var fields = PlainFields.strict(DATA);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> fields.object("run").objects("rows", row -> row.number("n")))
        .withMessage("field run.rows[1].n is not a whole number");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fields.flag("absent"))
        .withMessage("field absent is missing");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fields.maybeTexts("mixed"))
        .withMessage("field mixed is not a list of strings");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fields.count("big"))
        .withMessage("field big is not a 32-bit integer");
  }

  @Test
  void a_lenient_reader_returns_defaults() {
    var fields = PlainFields.lenient(DATA);

    assertThat(fields.object("run").objects("rows", row -> row.number("n")))
        .containsExactly(1L, 0L);
    assertThat(fields.flag("absent")).isFalse();
    assertThat(fields.texts("mixed")).containsExactly("a", "2");
    assertThat(fields.maybeTexts("big")).isEmpty();
    assertThat(fields.constant("big", Op.Type.INFO)).isEqualTo(Op.Type.INFO);
  }
}
