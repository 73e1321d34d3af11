package dev.ordeal.harness.internal.run.cut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the decisions of a cut, on systems that take one step every 100 ms of virtual time. */
@Tag("ci")
class CutTest {
  private static final Declaration CHARGES = new Declaration("charges", Rule.EXACTLY_ONCE, "order");

  private static final class Shop implements Cut.Bench {
    final WorkLog log = new WorkLog();
    final List<Long> outbox = new ArrayList<>();
    final List<Long> charged = new ArrayList<>();
    final Consumer<Shop> step;
    boolean isCut;
    int cuts;
    long tick;

    Shop(Consumer<Shop> step) {
      this.step = step;
    }

    @Override
    public Runnable cut() {
      isCut = true;
      cuts++;
      return () -> isCut = false;
    }

    @Override
    public long advance() {
      tick++;
      step.accept(this);
      return Duration.ofMillis(100).toNanos();
    }

    void order(boolean succeeds) {
      call(Op.invoke("order", tick), succeeds, tick);
      outbox.add(tick);
    }

    void deliver(boolean works) {
      if (works) {
        charged.addAll(outbox);
        outbox.clear();
      }
    }

    void observe(boolean works) {
      call(CHARGES.invocation(), works, List.copyOf(charged));
    }

    void call(Op op, boolean succeeds, Object result) {
      log.add(new Op(log.now(), tick, 0, Op.Type.INVOKE, op.f(), op.value(), null));
      log.add(
          new Op(log.now(), tick, 0, succeeds ? Op.Type.OK : Op.Type.INFO, op.f(), result, null));
    }
  }

  private static LinkProof cut(Consumer<Shop> step) throws Exception {
    var shop = new Shop(step);
    var proof = new Cut(shop.log, shop, Duration.ofSeconds(2), Duration.ofSeconds(70)).run("link");
    assertThat(shop.isCut).isFalse();
    return proof;
  }

  @Test
  void operations_that_stop_show_the_link() throws Exception {
    var proof = cut(shop -> shop.order(!shop.isCut));

    assertThat(proof.holds()).isTrue();
    assertThat(proof.text()).isEqualTo("order stopped during a cut (0 of 21)");
  }

  @Test
  void a_few_successes_during_the_cut_leave_it_undecided() throws Exception {
    var proof = cut(shop -> shop.order(!shop.isCut || shop.tick % 10 == 0));

    assertThat(proof.holds()).isFalse();
    assertThat(proof.text()).startsWith("order continued during a cut (2 of 21)");
  }

  @Test
  void a_circuit_breaker_need_not_close_again() throws Exception {
    assertThat(cut(shop -> shop.order(shop.cuts == 0)).holds()).isTrue();
  }

  @Test
  void work_that_never_succeeds_or_is_not_requested_shows_nothing() throws Exception {
    assertThat(cut(shop -> shop.order(false)).holds()).isFalse();
    assertThat(
            cut(
                    shop -> {
                      if (!shop.isCut) {
                        shop.order(true);
                      }
                    })
                .holds())
        .isFalse();
  }

  @Test
  void rare_successes_do_not_look_like_a_stop() throws Exception {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      assertThat(cut(shop -> shop.order(random.nextInt(20) == 0)).holds())
          .as("seed %d", seed)
          .isFalse();
    }
  }

  @Test
  void batches_show_the_link_only_if_they_pass_through_it() throws Exception {
    for (int seed = 0; seed < 20; seed++) {
      var random = new Random(seed);
      int period = 1 + random.nextInt(60);
      int offset = random.nextInt(period);
      boolean bypasses = seed % 2 == 0;
      var proof =
          cut(shop -> {
            shop.order(true);
            shop.deliver(shop.tick % period == offset && (bypasses || !shop.isCut));
            shop.observe(shop.tick % 5 == 0);
          });

      assertThat(proof.holds()).as("seed %d: %s", seed, proof).isEqualTo(!bypasses);
    }
  }

  @Test
  void an_observer_that_fails_during_the_cut_shows_nothing() throws Exception {
    var proof =
        cut(shop -> {
          shop.order(true);
          shop.deliver(true);
          shop.observe(!shop.isCut);
        });

    assertThat(proof.holds()).isFalse();
  }
}
