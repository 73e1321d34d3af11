package dev.ordeal.checkers.vocabulary.internal;

import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import dev.ordeal.history.formats.internal.Signatures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The signatures of a vocabulary's functions, for the import of a history. */
public final class VocabularySignatures implements Signatures {
  private final Vocabulary vocabulary;
  private final Map<String, Optional<Signature>> known = new ConcurrentHashMap<>();

  /** Creates the signatures of a vocabulary, with its renamed and ignored functions. */
  public VocabularySignatures(Vocabulary vocabulary) {
    this.vocabulary = vocabulary;
  }

  @Override
  public Optional<Signature> of(String f) {
    return known.computeIfAbsent(f, this::find);
  }

  @Override
  public String renamed(String f) {
    return vocabulary.renamed().getOrDefault(f, f);
  }

  @Override
  public boolean requireKeys() {
    return vocabulary.isKeyed();
  }

  /** Returns whether the result of a function only acknowledges it, so that no checker reads it. */
  public boolean isAcknowledged(String f) {
    List<Word> words = of(f).map(one -> vocabulary.words(one.name())).orElse(List.of());
    return !words.isEmpty() && words.stream().allMatch(Word::isAcknowledged);
  }

  private Optional<Signature> find(String f) {
    FunctionLookup lookup = vocabulary.lookup(new Utterance(0, f, null, false, null));
    return switch (lookup.kind()) {
      case IGNORED -> Optional.of(new Signature(f, Role.OTHER, false));
      case KNOWN -> signature(lookup.f(), lookup.words(), false);
      case UNKNOWN ->
          Synonyms.of(f, vocabulary.functions())
              .flatMap(name -> signature(name, vocabulary.words(name), true));
      default -> Optional.empty();
    };
  }

  private Optional<Signature> signature(String name, List<Word> words, boolean isSynonym) {
    Role role = Role.of(name);
    if (role != Role.LOCK && words.stream().allMatch(Word::isRead)) {
      role = Role.READ;
    } else if (name.equals("add") && vocabulary.functions().contains("increment")) {
      role = Role.INCREMENT;
    }
    return words.isEmpty() ? Optional.empty() : Optional.of(new Signature(name, role, isSynonym));
  }
}
