package io.polarj.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.server.console.History.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path root;
  private long now = Duration.ofDays(20_000).toMillis();

  private History open(String name) {
    return new History(root.resolve(name), () -> now);
  }

  private Event event(String text) {
    return new Event(text, ++now, Event.Kind.NODE, Event.Severity.INFO, text, "");
  }

  private static JsonNode read(History history, String cursor) throws IOException {
    return JSON.readTree(JSON.writeValueAsBytes(history.after(cursor)));
  }

  private static List<String> texts(JsonNode answer, String part) {
    return answer.get(part).valueStream().map(event -> event.get("text").asText()).toList();
  }

  @Test
  void recordsSurviveARestartAndATornWriteForADay() throws IOException {
    String awkward = "two\nlines, \"quoted\", ä and half a pair \ud83d";
    History history = open("a");
    history.add(Part.EVENTS, event("old"));
    now += Duration.ofHours(2).toMillis();
    history.add(Part.EVENTS, event(awkward));
    Files.writeString(root.resolve("a/events.jsonl"), "{\"key\":\"to", StandardOpenOption.APPEND);

    open("a").add(Part.EVENTS, event("new"));

    assertThat(texts(read(open("a"), ""), "events")).containsExactly("old", awkward, "new");
    now += Duration.ofHours(23).toMillis();
    assertThat(texts(read(open("a"), ""), "events")).containsExactly(awkward, "new");
  }

  @Test
  void aFloodIsBoundedOnDiskAndDisplacesOnlyItsOwnKind() throws IOException {
    History history = open("a");
    history.add(Part.EVENTS, event("failover"));
    for (int i = 1; i <= 3500; i++) {
      history.add(Part.DDL, event("ddl " + i));
    }
    assertThat(Files.readAllLines(root.resolve("a/ddl.jsonl"))).hasSizeBetween(1000, 2000);
    JsonNode all = read(open("a"), "");
    assertThat(texts(all, "ddl")).hasSize(1000).endsWith("ddl 3500");
    assertThat(texts(all, "events")).containsExactly("failover");
  }

  @Test
  void recordsStayInMemoryUntilTheirFileCanBeWritten() throws IOException {
    Path obstacle = Files.createFile(root.resolve("a"));
    History history = open("a");
    history.add(Part.EVENTS, event("one"));
    assertThat(texts(read(history, ""), "events")).containsExactly("one");
    Files.delete(obstacle);
    history.add(Part.EVENTS, event("two"));
    assertThat(texts(read(open("a"), ""), "events")).containsExactly("one", "two");
  }

  @Test
  void aCursorYieldsLateRecordsOnceAndAnotherInstanceMergesThemByKey() throws IOException {
    History active = open("a");
    History standby = open("b");
    Event late = event("late");
    active.add(Part.EVENTS, event("seen by both"));
    standby.add(Part.EVENTS, event("seen by both"));
    JsonNode first = read(active, "");
    standby.merge(first);

    active.add(Part.EVENTS, late);
    JsonNode second = read(active, first.get("cursor").asText());
    standby.merge(second);

    assertThat(texts(second, "events")).containsExactly("late");
    assertThat(texts(read(standby, second.get("cursor").asText()), "events"))
        .containsExactly("late", "seen by both");
  }
}
