package dev.ordeal.harness.internal.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the parsing of each garbage collector's heap summary. The samples are from a 64 MiB heap on
 * JDK 17, and on JDK 25 where its output differs.
 */
class HeapTextTest {

  private static Stream<Arguments> heaps() {
    return Stream.of(
        Arguments.of(
            "Serial",
            """
             def new generation   total 19648K, used 1756K [0x00000000fc000000, 0x00000000fd550000)
              eden space 17472K,  10% used [0x00000000fc000000, 0x00000000fc1b7168)
             tenured generation   total 43712K, used 44K [0x00000000fd550000, 0x0000000100000000)
              the space 43712K,   0% used [0x00000000fd550000, 0x00000000fd550000)
             Metaspace       used 366K, committed 576K, reserved 1114112K
              class space    used 12K, committed 128K, reserved 1048576K
            """,
            1800,
            63360),
        Arguments.of(
            "Serial of JDK 25",
            """
            DefNew     total 19648K, used 1397K [0x00000000fc000000, 0x00000000fd550000)
            Tenured    total 43712K, used 1166K [0x00000000fd550000, 0x0000000100000000)
            """,
            2563,
            63360),
        Arguments.of(
            "Parallel",
            """
             PSYoungGen      total 18944K, used 1638K [0x00000000feb00000, 0x0000000100000000)
             ParOldGen       total 44032K, used 0K [0x00000000fc000000, 0x00000000feb00000)
            """,
            1638,
            62976),
        Arguments.of(
            "G1",
            """
             garbage-first heap   total 65536K, used 1809K [0x00000000fc000000, 0x0000000100000000)
              region size 1024K, 1 young (1024K), 0 survivors (0K)
             Metaspace       used 276K, committed 448K, reserved 1114112K
            """,
            1809,
            65536),
        Arguments.of(
            "G1 of JDK 25",
            """
            garbage-first heap   total reserved 65536K, committed 65536K, used 2190K [0x00000000f)
             region size 1024K, 1 young (1024K), 0 survivors (0K)
            """,
            2190,
            65536),
        Arguments.of(
            "ZGC",
            """
             ZHeap           used 2M, capacity 64M, max capacity 64M
             Metaspace       used 324K, committed 512K, reserved 1114112K
            """,
            2048,
            65536),
        Arguments.of(
            "Shenandoah",
            """
            Shenandoah Heap
             65536K max, 65536K soft max, 65536K committed, 1792K used
             256 x 256K regions
            """,
            1792,
            65536));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("heaps")
  void every_collector_is_understood(String collector, String text, long used, long size) {
    assertThat(HeapText.read(text))
        .hasValueSatisfying(heap -> {
          assertThat(heap.used()).isEqualTo(used << 10);
          assertThat(heap.size()).isEqualTo(size << 10);
        });
  }

  @Test
  void unrecognized_output_gives_no_heap() {
    assertThat(HeapText.read("Metaspace  used 324K, committed 512K, reserved 1114112K")).isEmpty();
  }
}
