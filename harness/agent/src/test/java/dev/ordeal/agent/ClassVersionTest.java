package dev.ordeal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import org.junit.jupiter.api.Test;

/** Tests that the agent loads in a system under test that runs on an older JVM. */
class ClassVersionTest {
  @Test
  void the_agent_needs_only_java_17() throws IOException {
    try (var bytes = HookedMethod.class.getResourceAsStream("HookedMethod.class")) {
      assertThat(ClassFile.of().parse(bytes.readAllBytes()).majorVersion())
          .isEqualTo(ClassFile.JAVA_17_VERSION);
    }
  }
}
