package io.polarj.binlog.capture;

import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.sql.catalog.text.PartitionText;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Outline.Clause;
import io.polarj.sql.parse.ast.Outline.Kind;
import io.polarj.sql.parse.ast.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Rewrites the keys, constraints, methods and partitions of table DDL for MySQL. */
record TableClauses(StatementText text, Outline outline) {
  private static final int MAX_COMMENT_LENGTH = 1024;

  /** Makes MySQL's parser accept the clauses. */
  void correctSyntax() {
    for (Clause comment : outline.clauses(Kind.COMMENT)) {
      text.limitString(text.last(comment.span()), MAX_COMMENT_LENGTH);
    }
    for (Clause key : outline.clauses(Kind.UNORDERED_KEY)) {
      IntStream.range(text.first(key.span()), text.last(key.span()))
          .filter(i -> text.isAny(i, "ASC", "DESC"))
          .forEach(i -> text.remove(i, i));
    }
    outline.clauses(Kind.VECTOR_KEY).forEach(this::indexPrefixOfBlob);
    outline.clauses(Kind.VECTOR_METRIC).forEach(metric -> text.remove(metric.span()));
    for (Clause references : outline.clauses(Kind.REFERENCES)) {
      text.keepLast(outline.spans(Kind.ON_DELETE_ACTION, references.span()));
      text.keepLast(outline.spans(Kind.ON_UPDATE_ACTION, references.span()));
    }
    if (text.at(1).is("INDEX") && text.at(2).is("PRIMARY")) {
      text.replace(2, 2, "`PRIMARY`");
    }
  }

  /** Replaces a VECTOR index with a small ordinary one, which later statements can name. */
  private void indexPrefixOfBlob(Clause keyword) {
    int position = text.first(keyword.span());
    text.remove(position, position);
    while (!text.at(position).isOperator("(")) {
      position++;
    }
    text.insertAfter(position + 1, "(" + Float.BYTES + ")");
  }

  /** MySQL cannot make every change with the algorithm or the lock that PolarJ can. */
  void neutralizeMethod(Statement.Ddl ddl, boolean requiresCopy) {
    Set<String> seen = new HashSet<>();
    // InnoDB builds only one full-text index in place.
    boolean copies = requiresCopy || addedFulltextIndexes(ddl) > 1;
    for (Clause method : outline.clauses(Kind.METHOD)) {
      String keyword = text.at(text.first(method.span())).upper();
      if (!seen.add(keyword)) {
        text.remove(method.span());
      } else {
        text.replace(
            text.last(method.span()),
            text.last(method.span()),
            copies && keyword.equals("ALGORITHM") ? "COPY" : "DEFAULT");
      }
    }
    if (copies && !seen.contains("ALGORITHM")) {
      text.insertAfter(endOfAlteredName(), " ALGORITHM=COPY,");
    }
  }

  private static long addedFulltextIndexes(Statement.Ddl ddl) {
    return ddl instanceof Statement.AlterTable alter
        ? alter.actions().stream()
            .filter(action ->
                action instanceof Statement.AlterAction.AddIndex add
                    && add.index().options().kind() == IndexKind.FULLTEXT)
            .count()
        : 0;
  }

  private int endOfAlteredName() {
    return text.at(3).isOperator(".") ? 4 : 2;
  }

  /** Replaces the bounds that depend on the time zone with their values. */
  void evaluateBounds(Partitioning partitioning) {
    for (Clause values : outline.clauses(Kind.PARTITION_VALUES)) {
      if (IntStream.range(text.first(values.span()), text.last(values.span()))
          .anyMatch(i -> text.at(i).is("UNIX_TIMESTAMP"))) {
        Partition partition =
            partitioning.partitions().stream()
                .filter(each -> each.name().equalsIgnoreCase(values.name()))
                .findFirst()
                .orElseThrow();
        String keywords =
            partitioning.method().kind() == Partitioning.Kind.RANGE
                ? "VALUES LESS THAN"
                : "VALUES IN";
        text.replace(
            values.span(),
            keywords + " (" + PartitionText.values(partition, partitioning.method()) + ")");
      }
    }
  }

  /** Removes the commas that no longer stand between two clauses of ALTER TABLE. */
  void tidyActions() {
    int first = endOfAlteredName() + 1;
    int end = first;
    while (!text.isEnd(end)
        && !(text.at(end).is("PARTITION") && text.at(end + 1).is("BY"))
        && !(text.at(end).is("REMOVE") && text.at(end + 1).is("PARTITIONING"))) {
      end++;
    }
    int previous = -1;
    for (int i = first; i < end; i++) {
      if (text.at(i).isOperator(",") && (previous < 0 || text.at(previous).isOperator(","))) {
        text.remove(i, i);
      } else if (!text.isRemoved(i)) {
        previous = i;
      }
    }
    if (text.at(previous).isOperator(",")) {
      text.remove(previous, previous);
    }
  }

  /** Removes the commas that no longer stand between two options of CREATE TABLE. */
  void tidyOptions() {
    boolean follows = false;
    for (Outline.Option option : outline.options()) {
      int first = text.first(option.span());
      if (text.depth(first) == 0 && option.kind().isTableOption()) {
        boolean kept = !text.isRemoved(text.last(option.span()));
        if (text.at(first - 1).isOperator(",") && !(follows && kept)) {
          text.remove(first - 1, first - 1);
        }
        follows |= kept;
      }
    }
  }
}
