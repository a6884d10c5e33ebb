package io.polarj.example;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.assertj.core.api.Assertions.assertThat;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.mariadb.MariaDbEmbeddingStore;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.mariadb.MariaDBVectorStore;
import org.springframework.jdbc.core.JdbcTemplate;

/** Searches text in the tables of docs/users/VECTOR_SEARCH.md. */
@NullMarked
class VectorSearchExampleTest {
  private static final EmbeddingModel MODEL = Embeddings.model();
  private static final String QUESTION = "What can I cook tonight?";
  private static final String SOUP = "A quick dinner recipe: lentil soup with carrots";
  private static final String BREAD = "Bake the bread for forty minutes";
  private static final List<String> TEXTS =
      List.of("The train to Oslo leaves at noon", BREAD, SOUP, "Interest rates have risen again");

  @AutoClose private static EmbeddedPolarJ cluster;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    cluster = EmbeddedPolarJ.start(directory);
    JdbcTemplate sql = new JdbcTemplate(dataSource(false));
    Pattern.compile("(?s)CREATE TABLE .*?\n\\)")
        .matcher(Files.readString(Path.of("../docs/users/VECTOR_SEARCH.md")))
        .results()
        .forEach(definition -> sql.execute(definition.group()));
  }

  private static MariaDbDataSource dataSource(boolean prepared) throws SQLException {
    return new MariaDbDataSource(cluster.jdbcUrl("notes") + "&useServerPrepStmts=" + prepared);
  }

  private static float[] embed(String text) {
    return MODEL.embed(text).content().vector();
  }

  private static long indexReads(JdbcTemplate sql) {
    return sql
        .queryForList(
            "SELECT count_read FROM performance_schema.table_io_waits_summary_by_index_usage"
                + " WHERE object_name = 'vector_store' AND index_name = 'embedding'",
            Long.class)
        .stream()
        .mapToLong(Objects::requireNonNull)
        .sum();
  }

  @Test
  void jdbc() throws SQLException {
    try (var connection = dataSource(false).getConnection();
        var insert =
            connection.prepareStatement("INSERT INTO note (body, embedding) VALUES (?, ?)");
        var search =
            connection.prepareStatement(
                "SELECT body FROM note ORDER BY VEC_DISTANCE(embedding, ?) LIMIT 3")) {
      for (String text : TEXTS) {
        insert.setString(1, text);
        insert.setObject(2, embed(text));
        insert.executeUpdate();
      }
      search.setObject(1, embed(QUESTION));
      var nearest = search.executeQuery();
      assertThat(nearest.next()).isTrue();
      assertThat(nearest.getString(1)).isEqualTo(SOUP);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void langChain4j(boolean prepared) throws SQLException {
    var dataSource = dataSource(prepared);
    var store = MariaDbEmbeddingStore.builder().datasource(dataSource).dimension(384).build();
    store.removeAll();
    List<TextSegment> segments =
        TEXTS.stream()
            .map(text -> TextSegment.from(text, new Metadata().put("length", text.length())))
            .toList();
    List<String> ids = store.addAll(MODEL.embedAll(segments).content(), segments);
    var request =
        EmbeddingSearchRequest.builder()
            .queryEmbedding(MODEL.embed(QUESTION).content())
            .maxResults(1);
    long reads = indexReads(new JdbcTemplate(dataSource));

    EmbeddingMatch<TextSegment> best = store.search(request.build()).matches().getFirst();
    assertThat(best.embedded()).isEqualTo(segments.get(TEXTS.indexOf(SOUP)));
    assertThat(best.embedding().vector()).isEqualTo(embed(SOUP));
    assertThat(indexReads(new JdbcTemplate(dataSource))).isGreaterThan(reads);

    request.filter(metadataKey("length").isLessThan(SOUP.length()));
    assertThat(store.search(request.build()).matches())
        .extracting(match -> match.embedded().text())
        .containsExactly(BREAD);
    assertThat(store.search(request.minScore(0.99).build()).matches()).isEmpty();

    store.removeAll(List.of(ids.get(TEXTS.indexOf(SOUP))));
    store.removeAll(metadataKey("length").isLessThan(SOUP.length()));
    assertThat(store.search(request.filter(null).minScore(0.0).build()).matches()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void springAi(boolean prepared) throws SQLException {
    JdbcTemplate sql = new JdbcTemplate(dataSource(prepared));
    var store = MariaDBVectorStore.builder(sql, new SpringModel()).build();
    store.afterPropertiesSet();
    sql.execute("TRUNCATE vector_store");
    List<Document> documents =
        TEXTS.stream()
            .map(text -> new Document(text, Map.of("first", text.substring(0, 1))))
            .toList();
    store.add(documents);
    store.add(documents); // Replaces them.
    var request = SearchRequest.builder().query(QUESTION).topK(2);
    long reads = indexReads(sql);

    assertThat(store.similaritySearch(request.build()))
        .extracting(Document::getText)
        .containsExactly(SOUP, BREAD);
    assertThat(indexReads(sql)).isGreaterThan(reads);
    assertThat(store.similaritySearch(request.topK(1).filterExpression("first != 'A'").build()))
        .extracting(Document::getText)
        .containsExactly(BREAD);

    store.delete(List.of(documents.getFirst().getId()));
    store.delete("first in ['B', 'I']");
    assertThat(store.similaritySearch(QUESTION))
        .extracting(Document::getText)
        .containsExactly(SOUP);
  }

  /** The same model behind Spring AI's interface. */
  private static final class SpringModel
      implements org.springframework.ai.embedding.EmbeddingModel {
    @Override
    public EmbeddingResponse call(EmbeddingRequest request) {
      List<String> texts = request.getInstructions();
      return new EmbeddingResponse(
          IntStream.range(0, texts.size())
              .mapToObj(i -> new Embedding(VectorSearchExampleTest.embed(texts.get(i)), i))
              .toList());
    }

    @Override
    public float[] embed(Document document) {
      return VectorSearchExampleTest.embed(Objects.requireNonNull(document.getText()));
    }
  }
}
