package io.polarj.verify.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.TestServer;
import io.polarj.reference.PrivateMysql;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No rewrite changes an answer. {@code -Dpolarj.seed=N} selects other queries. */
@NullMarked
final class RewritesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);

  @Test
  @Tag("slow")
  void nestedQueriesAgreeWithTheirPlansWithoutRewrites(@TempDir Path directory) throws Exception {
    check(directory, null, 320);
  }

  @Test
  @Tag("system")
  @Tag("nightly")
  void nestedQueriesGetMysqlsAnswers(@TempDir Path directory) throws Exception {
    try (PrivateMysql mysql = PrivateMysql.start();
        ScratchDatabase reference = new ScratchDatabase(mysql.url("mariadb"))) {
      check(directory, reference, 1000);
    }
  }

  private static void check(Path directory, @Nullable ScratchDatabase reference, int rounds)
      throws Exception {
    try (TestServer server = new TestServer(directory);
        ScratchDatabase subject = new ScratchDatabase(server.endpoint("").url() + "?user=root")) {
      Findings findings = new RewriteTester(subject, reference, SEED).run(rounds);
      assertThat(findings.all()).as("seed %d", SEED).isEmpty();
      assertThat(findings.comparisons())
          .isGreaterThanOrEqualTo(reference == null ? 2 * rounds : 3 * rounds - rounds / 10);
    }
  }
}
