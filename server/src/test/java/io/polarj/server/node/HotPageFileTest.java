package io.polarj.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.HotPages;
import io.polarj.engine.api.PageCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HotPageFileTest {
  private static final HotPages PAGES = new HotPages(77, new long[] {5, 1L << 40, 3});

  @TempDir Path directory;

  /** Starts and stops a node that has these pages at its end. Returns what it has preloaded. */
  private Optional<HotPages> runNode(HotPages atStop) {
    var cache =
        new PageCache() {
          volatile HotPages preloaded;

          @Override
          public HotPages hotPages() {
            return atStop;
          }

          @Override
          public void preload(HotPages pages) {
            preloaded = pages;
          }
        };
    try (HotPageFile file = new HotPageFile(directory.resolve("node"), () -> Optional.of(cache))) {
      file.start();
    }
    return Optional.ofNullable(cache.preloaded);
  }

  @Test
  void nextRunPreloadsTheLastListThatWasNotEmpty() {
    assertThat(runNode(PAGES)).isEmpty();
    runNode(HotPages.NONE);
    assertThat(runNode(HotPages.NONE).orElseThrow()).usingRecursiveComparison().isEqualTo(PAGES);
  }

  @Test
  void truncatedFileIsIgnoredAndReplaced() throws IOException {
    runNode(PAGES);
    byte[] whole = Files.readAllBytes(directory.resolve("node"));
    for (int length = 0; length < whole.length; length += 8) {
      Files.write(directory.resolve("node"), Arrays.copyOf(whole, length));
      assertThat(runNode(PAGES)).isEmpty();
      assertThat(directory.resolve("node")).hasBinaryContent(whole);
    }
  }
}
