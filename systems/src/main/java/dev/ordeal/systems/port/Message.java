package dev.ordeal.systems.port;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message that a node receives.
 *
 * @param src the name of the sending node or client
 * @param body immutable plain data, which consists of null, Boolean, Long, Double, String, List and
 *     Map values
 */
public record Message(String src, Map<String, @Nullable Object> body) {}
