package io.polarj.server.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.server.config.StartException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.mariadb.jdbc.Connection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj sql}. */
@Command(
    name = "sql",
    mixinStandardHelpOptions = true,
    description = {
      "Open an SQL prompt, or run statements from -e, a file or standard input.",
      "A script stops at its first error, with exit code 1."
    })
public final class SqlCommand implements Callable<Integer> {
  @Mixin private SqlTarget target;

  @Option(
      names = {"-e", "--execute"},
      paramLabel = "SQL",
      description = "Run these statements.")
  private String statements;

  @Parameters(arity = "0..1", paramLabel = "FILE", description = "Run this UTF-8 script.")
  private Path file;

  @Option(
      names = {"-t", "--table"},
      description = "Print tables even without a terminal, instead of tab-separated values.")
  private boolean table;

  @Option(
      names = {"-N", "--skip-column-names"},
      description = "Do not print column names.")
  private boolean skipColumnNames;

  @Override
  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null without a terminal.
  public Integer call() throws SQLException {
    if (statements != null && file != null) {
      throw new StartException("give either -e or a file; -D selects a database");
    }
    if (statements != null && statements.contains("\uFFFD")) {
      throw new StartException(
          "the text of -e is not valid in this locale; set LC_ALL=C.UTF-8, or use a file");
    }
    boolean terminal = System.console() != null && System.console().isTerminal();
    try (Connection connection = target.connect()) {
      SqlClient client =
          new SqlClient(
              connection,
              new SqlClient.Format(table || terminal, !skipColumnNames),
              new PrintWriter(System.out, false, UTF_8),
              new PrintWriter(System.err, false, UTF_8));
      if (terminal && statements == null && file == null) {
        Prompt.run(client);
        return 0;
      }
      try (InputStream script = openScript()) {
        return Script.run(script, client) ? 0 : 1;
      }
    } catch (IOException e) {
      throw new StartException("cannot read the statements: " + e, e);
    }
  }

  private InputStream openScript() throws IOException {
    if (statements != null) {
      return new ByteArrayInputStream(statements.getBytes(UTF_8));
    }
    return file == null ? System.in : Files.newInputStream(file);
  }
}
