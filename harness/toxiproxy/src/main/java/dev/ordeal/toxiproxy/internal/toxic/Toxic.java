package dev.ordeal.toxiproxy.internal.toxic;

import dev.ordeal.toxiproxy.internal.model.Names;
import dev.ordeal.toxiproxy.internal.model.Stream;
import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.model.ToxicSpec;
import dev.ordeal.toxiproxy.model.ToxicView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A toxic, which is Toxiproxy's term for a fault that a proxy applies to its connections, such as
 * added latency. This record holds its name and its settings, which all connections share.
 *
 * @param streamText the direction as the request spelt it, which the API echoes
 * @param toxicity the probability that the toxic applies to a given connection: never at 0 or less,
 *     always at 1 or more
 */
public record Toxic(
    String name,
    ToxicType type,
    Stream stream,
    String streamText,
    float toxicity,
    Attributes attributes) {

  /**
   * Creates a toxic from a request. The stream defaults to downstream, the toxicity to 1, and the
   * name to {@code <type>_<stream>}.
   *
   * @param taken tests whether a name is already in use
   * @throws Refusal with status 409 if the name is in use, or 400 if the stream, type, name or an
   *     attribute is invalid
   */
  public static Toxic create(ToxicSpec spec, Predicate<String> taken) {
    String streamText = spec.stream().orElse("downstream");
    Stream stream = Stream.parse(streamText);
    ToxicType type = ToxicTypes.named(spec.type().orElse(""));
    String name =
        spec.name().filter(n -> !n.isEmpty()).orElseGet(() -> type.name() + "_" + streamText);
    if (taken.test(Names.addressable(name))) {
      throw Refusal.exists("toxic");
    }
    return new Toxic(
        name, type, stream, streamText, spec.toxicity().orElse(1f), type.read(spec.attributes()));
  }

  /**
   * Creates all toxics of a proxy.
   *
   * @throws Refusal with status 409 if two have the same name, or 400 if one is invalid or has an
   *     unknown attribute
   */
  public static List<Toxic> all(List<ToxicSpec> specs) {
    Set<String> names = new HashSet<>();
    List<Toxic> toxics = new ArrayList<>();
    for (ToxicSpec spec : specs) {
      Toxic toxic = named(spec, names::contains);
      names.add(toxic.name());
      toxics.add(toxic);
    }
    return toxics;
  }

  private static Toxic named(ToxicSpec spec, Predicate<String> taken) {
    try {
      Toxic toxic = create(spec, taken);
      spec.attributes().allowOnly(toxic.type.name(), toxic.attributes.values().keySet());
      return toxic;
    } catch (Refusal refusal) {
      String which = spec.name().or(spec::type).orElse("without name and type");
      throw new Refusal(refusal.status(), "toxic " + which + ": " + refusal.error());
    }
  }

  /**
   * Returns a copy of this toxic with the settings of a request. Its name, type and stream are
   * kept.
   *
   * @throws Refusal with status 400 if a setting is invalid
   */
  public Toxic with(Optional<Float> newToxicity, Fields newAttributes) {
    return new Toxic(
        name,
        type,
        stream,
        streamText,
        newToxicity.orElse(toxicity),
        type.read(newAttributes, attributes));
  }

  /** Returns this toxic as the API shows it. */
  public ToxicView view() {
    return new ToxicView(attributes.values(), name, type.name(), streamText, toxicity);
  }
}
