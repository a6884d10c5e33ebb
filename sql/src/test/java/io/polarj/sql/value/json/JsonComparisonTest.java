package io.polarj.sql.value.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The order of JSON strings, and the cost of comparing one large value with many small ones. */
@NullMarked
final class JsonComparisonTest {
  private static final int ITEMS = 200;
  private static final int LONG_LENGTH = 1 << 20;

  @Test
  void stringsHaveTheOrderOfTheirBytes() {
    List<String> parts = List.of("", "a", "é", "ｚ", "😀", "😁", "𠀀");
    List<String> texts =
        parts.stream().flatMap(first -> parts.stream().map(first::concat)).toList();
    for (String a : texts) {
      for (String b : texts) {
        int expected = Arrays.compareUnsigned(a.getBytes(UTF_8), b.getBytes(UTF_8));
        assertThat(Integer.signum(JsonOrder.INSTANCE.compare(new TextNode(a), new TextNode(b))))
            .as("%s and %s", a, b)
            .isEqualTo(Integer.signum(expected));
      }
    }
  }

  @Test
  void aSearchForALongStringChecksAtEachItemAndDoesNotCopyIt() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    JsonNode wanted = new TextNode("x".repeat(LONG_LENGTH));
    JsonNode items = JsonText.parsePrinted("[" + "\"x\", ".repeat(ITEMS) + "1]");
    AtomicInteger checks = new AtomicInteger();
    long before = threads.getCurrentThreadAllocatedBytes();
    boolean found = JsonDocuments.overlaps(wanted, items, checks::incrementAndGet);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(found).isFalse();
    assertThat(checks).hasValueGreaterThan(ITEMS);
    assertThat(allocated).isLessThan((long) ITEMS * LONG_LENGTH / 10);
  }
}
