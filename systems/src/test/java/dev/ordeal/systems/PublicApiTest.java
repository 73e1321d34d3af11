package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests binary compatibility with programs compiled against commit {@code 8020d48} or {@code
 * 44d2ffe2}: every public or protected class, method, constructor and field still exists with the
 * same signature.
 *
 * <p>{@code public-api.txt} lists one of them per line, in class-file notation. Members added since
 * then are not listed; each release adds its own.
 */
class PublicApiTest {
  private static final int VISIBLE = Modifier.PUBLIC | Modifier.PROTECTED;

  @Test
  void all_that_a_program_could_name_is_still_there() throws IOException {
    var gone = first().stream().filter(line -> !isThere(line)).toList();
    assertThat(gone).isEmpty();
  }

  private static List<String> first() throws IOException {
    var list = Objects.requireNonNull(PublicApiTest.class.getResourceAsStream("public-api.txt"));
    try (var reader = new BufferedReader(new InputStreamReader(list, StandardCharsets.UTF_8))) {
      return reader.lines().toList();
    }
  }

  /**
   * Checks a line such as {@code dev.ordeal.history.Op
   * info(Ljava/lang/Object;)Ldev/ordeal/history/Op;}.
   */
  private static boolean isThere(String line) {
    int blank = line.indexOf(' ');
    try {
      var owner = Class.forName(blank < 0 ? line : line.substring(0, blank));
      return isVisible(owner)
          && (blank < 0 || members(owner).anyMatch(line.substring(blank + 1)::equals));
    } catch (ClassNotFoundException gone) {
      return false;
    }
  }

  private static boolean isVisible(Class<?> type) {
    var outer = type.getDeclaringClass();
    return (type.getModifiers() & VISIBLE) != 0 && (outer == null || isVisible(outer));
  }

  /** Returns the signatures of a type's declared and inherited members. */
  private static Stream<String> members(Class<?> type) {
    var own =
        Stream.of(
                type.getDeclaredMethods(), type.getDeclaredConstructors(), type.getDeclaredFields())
            .<Member>flatMap(Arrays::stream)
            .filter(member -> (member.getModifiers() & VISIBLE) != 0)
            .map(PublicApiTest::signature);
    var parents =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(
        own, parents.flatMap(PublicApiTest::members).filter(one -> !one.startsWith("<init>")));
  }

  private static String signature(Member member) {
    if (member instanceof Executable call) {
      boolean isMethod = call instanceof Method;
      var result = call instanceof Method method ? method.getReturnType() : void.class;
      return (isMethod ? call.getName() : "<init>")
          + MethodType.methodType(result, call.getParameterTypes()).descriptorString();
    }
    return member.getName();
  }
}
