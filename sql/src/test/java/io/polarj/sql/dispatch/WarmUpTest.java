package io.polarj.sql.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class WarmUpTest {
  @Test
  void everyTransactionPlansItsStatementsAndChangesRows(@TempDir Path data) throws IOException {
    int transactions = 20;
    try (LocalFileSystem files = new LocalFileSystem(data, false);
        PrimaryEngine scratch = StoredDatabase.create(files, EngineConfig.small())) {
      SqlEngine engine = new SqlEngine(scratch, ServerInfo.NONE);

      assertThat(WarmUp.run(engine, done -> done < transactions)).isEqualTo(transactions);

      assertThat(engine.planCacheMisses()).isGreaterThanOrEqualTo(4L * transactions);
      assertThat(scratch.status().counters())
          .extractingByKeys("Innodb_rows_inserted", "Innodb_rows_updated", "Innodb_rows_deleted")
          .allMatch(rows -> rows >= transactions);
    }
  }
}
