package io.polarj.sql.exec.statement;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.load.FieldWriter;
import io.polarj.sql.exec.load.ServerFiles;
import io.polarj.sql.exec.load.StagedFile;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.program.OutputFile;
import io.polarj.sql.metadata.variable.TableVariables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.plan.estimate.Expectation;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.result.RowSink;
import io.polarj.sql.value.type.ResultColumn;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** SELECT ... INTO OUTFILE or DUMPFILE. A statement that fails leaves no file. */
record IntoFilePlan(QueryPlan query, OutputFile file) implements StatementPlan.Read {
  @Override
  public Basis basis() {
    return query.basis();
  }

  /** The file is announced before its first row. */
  @Override
  public Expectation expectation() {
    return null;
  }

  @Override
  public boolean writes() {
    return query.writes();
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    Session session = Session.of(execution);
    session.privileges().requireGlobal(Privilege.FILE);
    session.placement().preferPrimary(); // LOAD DATA looks for the file on the primary's host.
    FieldWriter writer =
        new FieldWriter(file, query.columns().stream().map(ResultColumn::type).toList());
    if (writer.isAmbiguous()) {
      session.warnings().warn(SqlError.AMBIGUOUS_FIELD_TERM);
    }
    sink.ok(write(session, execution, writer), 0, "");
  }

  private long write(Session session, Execution execution, FieldWriter writer) {
    ServerFiles files = new ServerFiles(session.variable(TableVariables.SECURE_FILE_PRIV));
    try (StagedFile staged = new StagedFile(files, file.name(), session.placement().effects())) {
      OutputStream out = new BufferedOutputStream(staged.output(), 1 << 16);
      Rows rows = new Rows(writer, out);
      query.run(execution, rows);
      out.flush();
      staged.publish();
      return rows.count;
    } catch (IOException e) {
      throw SqlError.ERROR_ON_WRITE.with(file.name(), e.getMessage());
    } catch (UncheckedIOException e) {
      throw SqlError.ERROR_ON_WRITE.with(file.name(), e.getCause().getMessage());
    }
  }

  private static final class Rows implements RowSink {
    private final FieldWriter writer;
    private final OutputStream out;
    private long count;

    Rows(FieldWriter writer, OutputStream out) {
      this.writer = writer;
      this.out = out;
    }

    @Override
    public void row(Object[] values) {
      try {
        writer.write(values, out);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      count++;
    }
  }
}
