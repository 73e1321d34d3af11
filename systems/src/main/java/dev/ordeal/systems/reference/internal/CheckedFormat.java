package dev.ordeal.systems.reference.internal;

import dev.ordeal.harness.client.Wording;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A message format that aborts the trial instead of sending an unsupported operation. The node's
 * rejection would be recorded as a failed operation, and would count against the system.
 */
record CheckedFormat(String system, List<Form> forms, Wording format) implements Wording {

  /** A function, with a description and a test of its input. */
  record Form(String f, String input, Predicate<@Nullable Object> accepts) {}

  @Override
  public Map<String, @Nullable Object> request(Op op) {
    for (Form form : forms) {
      if (form.f().equals(op.f())) {
        if (form.accepts().test(op.value())) {
          return format.request(op);
        }
        throw new ClientContractException(
            "the input of %s on %s must be %s, but was %s"
                .formatted(op.f(), system, form.input(), op.value()));
      }
    }
    throw new ClientContractException(
        "%s has no operation %s; use one of %s"
            .formatted(
                system, op.f(), forms.stream().map(Form::f).collect(Collectors.joining(", "))));
  }

  @Override
  public @Nullable Object output(Op op, Map<String, @Nullable Object> response) {
    return format.output(op, response);
  }
}
