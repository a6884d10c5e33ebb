package io.polarj.sql.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.TestSessions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class StrandedWriterTest {
  @ParameterizedTest
  @CsvSource({
    "OPTION_PREVENTS_STATEMENT, true, true, 08004",
    "OPTION_PREVENTS_STATEMENT, true, false, HY000",
    "OPTION_PREVENTS_STATEMENT, false, true, HY000",
    "DB_DROP_EXISTS, true, true, HY000"
  })
  void onlyAWriteOnAReplicaAfterAFailoverMovesTheDriverOn(
      SqlError error, boolean readOnlyPort, boolean primaryChanged, String sqlState) {
    Session session = TestSessions.open(TestSessions.emptyEngine(), readOnlyPort);
    SqlException sent =
        new StrandedWriter(_ -> primaryChanged, session)
            .redirect(new SqlException(error, "refused"));
    assertThat(sent.code()).isEqualTo(error.code());
    assertThat(sent.sqlState()).isEqualTo(sqlState);
  }
}
