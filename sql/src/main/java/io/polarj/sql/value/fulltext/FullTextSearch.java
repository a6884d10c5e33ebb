package io.polarj.sql.value.fulltext;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.Posting;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.codec.Tokenizer;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.value.fulltext.Query.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One search within one statement. It ranks the rows of an index, or scores a given row. Not
 * thread-safe.
 */
public final class FullTextSearch {
  private static final int BYTES_PER_POSTING = 200;
  private static final int BYTES_PER_TERM = 200;

  /** Gives a word that occurs in every row a small positive weight, as InnoDB does. */
  private static final double UBIQUITOUS_RATIO = 1.0001;

  private record Hit(EncodedKey row, float relevance) {}

  private final SearchContext context;
  private final Table table;
  private final IndexDef index;
  private final Tokenizer tokenizer;
  private final Query query;
  private final long rowCount;
  private final Map<Term, Double> weights = new HashMap<>();
  private final Map<ReadMode, List<EncodedKey>> rankings = new HashMap<>();

  public FullTextSearch(SearchRequest request, Table table, SearchContext context) {
    if (!table.canRead(request.index())) {
      throw new SqlException(
          SqlError.TABLE_DEF_CHANGED,
          "The FULLTEXT index '%s' was built after the requested time. Use LIKE or a later time"
              .formatted(request.index().name()));
    }
    this.context = context;
    this.table = table;
    this.index = request.index();
    this.tokenizer = Tokenizer.of(table.def(), index);
    this.rowCount = Math.max(1, table.rowCountEstimate());
    Query written =
        QueryParser.parse(request.text(), request.mode() == SearchRequest.Mode.BOOLEAN, tokenizer);
    context.keep((terms(written).size() + 1L) * BYTES_PER_TERM);
    this.query = request.mode() == SearchRequest.Mode.EXPANDED ? expand(written) : written;
  }

  /** Locking searches visit the index in key order, so that they do not deadlock on postings. */
  private List<Term> terms(Query searched) {
    Set<Term> distinct = new LinkedHashSet<>();
    searched
        .terms()
        .forEach(term -> {
          context.tick();
          distinct.add(term);
        });
    return distinct.stream()
        .sorted((a, b) -> {
          context.tick();
          return a.word().compareTo(b.word());
        })
        .toList();
  }

  /** Adds the other words of all rows that the query finds, as InnoDB does. */
  private Query expand(Query written) {
    Set<Term> own = Set.copyOf(terms(written));
    Set<Term> added = new HashSet<>();
    for (EncodedKey row : rank(written, ReadMode.SNAPSHOT)) {
      for (EncodedKey word : tokenizer.frequencies(texts(row, ReadMode.SNAPSHOT)).keySet()) {
        context.tick();
        Term term = new Term(word, false);
        if (!own.contains(term) && added.add(term)) {
          context.keep(BYTES_PER_TERM + (long) word.bytes().length);
        }
      }
    }
    weights.clear();
    return new Query.Expanded(written, added);
  }

  /** The relevance of a row with these values in the index's columns. */
  public double relevance(List<String> texts) {
    if (weights.isEmpty()) {
      terms(query).forEach(term -> scan(term, ReadMode.SNAPSHOT, _ -> {}));
    }
    return Document.of(tokenizer, texts).relevance(query, weights::get);
  }

  /**
   * The matching rows, most relevant first. After a locking read, the caller must recheck each row.
   */
  public RowCursor rows(ReadMode mode) {
    Iterator<EncodedKey> keys = rankings.computeIfAbsent(mode, _ -> rank(query, mode)).iterator();
    return new RowCursor() {
      @Override
      public Row next() {
        Row row = null;
        while (row == null && keys.hasNext()) {
          row = table.get(context.transaction(), keys.next(), mode);
        }
        return row;
      }

      @Override
      public void close() {}
    };
  }

  private List<EncodedKey> rank(Query query, ReadMode mode) {
    Map<EncodedKey, Map<Term, Integer>> candidates = new HashMap<>();
    // Exclusive locks avoid upgrade deadlocks, but would make SKIP LOCKED skip rows that are free.
    ReadMode postingMode =
        mode.onConflict() == LockWait.WAIT
            ? mode
            : new ReadMode(LockMode.SHARED, mode.onConflict());
    for (Term term : terms(query)) {
      scan(
          term,
          postingMode,
          posting -> {
            context.keep(BYTES_PER_POSTING + (long) posting.rowKey().bytes().length);
            candidates
                .computeIfAbsent(posting.rowKey(), _ -> new HashMap<>(2))
                .merge(term, posting.frequency(), Integer::sum);
          });
    }
    List<Hit> hits = new ArrayList<>();
    candidates.forEach((row, frequencies) -> {
      context.tick();
      Document document =
          new Document(
              tokenizer,
              term -> frequencies.getOrDefault(term, 0),
              frequencies.keySet()::stream,
              () -> texts(row, mode));
      float relevance = document.relevance(query, weights::get);
      if (relevance != 0) {
        hits.add(new Hit(row, relevance));
      }
    });
    hits.sort(Comparator.comparingDouble(Hit::relevance).reversed().thenComparing(Hit::row));
    return hits.stream().map(Hit::row).toList();
  }

  /** Visits the postings of a term. The first scan also fixes its weight, the squared IDF. */
  private void scan(Term term, ReadMode mode, Consumer<Posting> visitor) {
    long count = 0;
    try (RowCursor postings =
        table.scan(context.transaction(), index, term.range(), false, true, mode)) {
      for (Row posting = postings.next(); posting != null; posting = postings.next()) {
        context.tick();
        visitor.accept((Posting) posting);
        count++;
      }
    }
    count = Math.max(1, count);
    double idf = Math.log10(count == rowCount ? UBIQUITOUS_RATIO : (double) rowCount / count);
    weights.putIfAbsent(term, idf * idf);
  }

  private List<String> texts(EncodedKey key, ReadMode mode) {
    Row row = table.get(context.transaction(), key, mode);
    return row == null
        ? List.of()
        : index.columns().stream().map(part -> (String) row.get(part.column())).toList();
  }
}
