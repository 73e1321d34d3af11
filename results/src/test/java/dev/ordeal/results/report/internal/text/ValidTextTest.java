package dev.ordeal.results.report.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.judge.Untested;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValidTextTest {
  @Test
  void a_reason_is_given_once_and_not_for_a_fault_that_is_listed_elsewhere() {
    var evidence =
        Evidence.of(
            Stream.of("custom/x", "a", "b", "c", "d")
                .map(kind -> Obligation.open(Obligation.Kind.FAULT, kind))
                .map(one -> one.notApplicable("its turn did not come"))
                .toList());
    var listed = new Untested.Entry(Untested.Kind.FAULT, "", "custom/x", "out of time", false);

    assertThat(ValidText.remarks(evidence, List.of(listed), 2))
        .extracting(ValidText.Limit::text)
        .containsExactly("a, b and 2 more: its turn did not come");
  }
}
