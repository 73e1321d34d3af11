package dev.ordeal.checkers.linearizable.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.models.Register;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubproblemTest {
  @ParameterizedTest(name = "{0} clients, which is also the seed")
  @ValueSource(ints = {1, 5, 300})
  void keeps_the_precedence_of_its_operations(int clients) {
    var random = new Random(clients);
    var history = History.builder();
    boolean[] isPending = new boolean[clients];
    for (int time = 0; time < 1_500; time++) {
      int client = random.nextInt(clients);
      Op.Type type = isPending[client] ? Op.Type.OK : Op.Type.INVOKE;
      history.add(new Op(Op.UNPLACED, time, client, type, "write", 1L, null));
      isPending[client] = !isPending[client];
    }
    Problem whole = Problem.of(history.build(), new Register());
    int[] some = IntStream.range(0, whole.size()).filter(any -> random.nextBoolean()).toArray();
    Problem part = whole.only(some);
    for (int i = 0; i < some.length; i++) {
      int first = i;
      assertThat(IntStream.range(0, some.length))
          .allMatch(next -> part.precedes(first, next) == whole.precedes(some[first], some[next]));
    }
  }
}
