package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import java.util.HashSet;
import java.util.List;

/**
 * A model of a grow-only set. {@code add v} adds an element, which may already be present. {@code
 * read} returns a list of all elements, without duplicates and in any order. The state is the set.
 */
public final class GrowOnlySet extends GrowingModel<HashTrieSet> {
  private static final Vocabulary WORDS =
      Vocabulary.of(
              "grow-only-set",
              new Word("add", Shapes.VALUE, Shapes.ANYTHING),
              new Word("read", Shapes.NAME, Shapes.ENTRIES))
          .orKeyed();

  /** Creates a model of a set that is initially empty. */
  public GrowOnlySet() {
    super(WORDS, new Structure.GrowOnlySet(), "add");
  }

  @Override
  public HashTrieSet initial() {
    return HashTrieSet.empty();
  }

  @Override
  public boolean isNeedless(HashTrieSet set, Call call) {
    return call.f().equals("add") && set.contains(call.input());
  }

  /**
   * Returns whether the call is a read whose result the set can never return, now or after further
   * adds. This can be decided early because the set never shrinks.
   */
  @Override
  public boolean isHopeless(HashTrieSet set, Call call) {
    return call.f().equals("read")
        && !(call.output() instanceof List<?> all && all.size() >= set.size());
  }

  @Override
  public Step<HashTrieSet> step(HashTrieSet set, Call call) {
    return switch (call.f()) {
      case "add" -> Step.to(set.with(call.input()));
      case "read" -> read(set, call);
      default -> Step.illegal("a grow-only set does not support " + call.f());
    };
  }

  private static Step<HashTrieSet> read(HashTrieSet set, Call call) {
    if (!call.seen()) {
      return Step.to(set);
    }
    if (!(call.output() instanceof List<?> all)) {
      return Step.illegal("a read of a set must return a list, but returned " + call.output());
    }
    if (new HashSet<>(all).size() < all.size()) {
      return Step.illegal("duplicate-element", "a read returns an element twice: " + all);
    }
    long held = all.stream().filter(set::contains).count();
    if (held < set.size()) {
      return Step.illegal(
          "stale-read",
          "a read has only " + held + " of the " + set.size() + " elements that were added");
    }
    for (Object element : all) {
      if (!set.contains(element)) {
        return Step.illegal("unexpected-element", element + " is read before it is added");
      }
    }
    return Step.to(set);
  }
}
