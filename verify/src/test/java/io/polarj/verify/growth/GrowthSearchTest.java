package io.polarj.verify.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.TestPorts;
import io.polarj.testbed.site.Workspace;
import io.polarj.verify.growth.GrowthSearch.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares only the counts that do not depend on the machine. */
@NullMarked
@Tag("slow")
final class GrowthSearchTest {
  private static final Set<String> SLICE =
      Set.of(
          "login",
          "proxied-login",
          "point-read",
          "new-query",
          "update",
          "create-table",
          "grant",
          "describe");

  private static Operation listing(String name, String query, Dimension of) {
    return new Operation(name, 3, it -> it.sql(query), Set.of(of));
  }

  @Test
  void findsOnlyTheQueriesThatListEverything(@TempDir Path root) throws Exception {
    List<Operation> operations = new ArrayList<>();
    Operation.all(Duration.ZERO).stream()
        .filter(it -> SLICE.contains(it.name()))
        .forEach(operations::add);
    assertThat(operations).hasSameSizeAs(SLICE);
    operations.add(
        listing("all-tables", "SELECT * FROM information_schema.tables", Dimension.TABLES));
    operations.add(listing("all-accounts", "SELECT * FROM mysql.user", Dimension.ACCOUNTS));
    GrowthSearch search = new GrowthSearch(operations, EnumSet.of(Count.PAGES, Count.OBJECTS));
    Path data = Workspace.configure(root.resolve("data"), GrowthCommand.settings(root));

    try (Specimen specimen = new Specimen(data, TestPorts.freeBase())) {
      assertThat(search.run(specimen, Dimension.TABLES, 40, 600))
          .extracting(Finding::operation)
          .containsExactly("all-tables");
      assertThat(search.run(specimen, Dimension.ACCOUNTS, 40, 600))
          .extracting(Finding::operation)
          .containsExactly("all-accounts");
    }
  }
}
