package io.polarj.sql.value.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.error.SqlError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A path such as {@code $.a[2]."b c"}, {@code $.*}, {@code $[last]} or {@code $**.name}. A
 * non-array value is treated as a one-element array. Immutable.
 */
public final class JsonPath {
  /** How {@link #change} treats existing and missing locations. */
  public enum Change {
    SET,
    INSERT,
    REPLACE
  }

  /** A position in a document: a member's name or a cell's index in one particular container. */
  private record Place(JsonNode container, Object key) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Place that && container == that.container && key.equals(that.key);
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(container) + key.hashCode();
    }
  }

  /** A value in a document. Its path is built on demand, because all paths together can be huge. */
  private record Match(Match parent, Object key, JsonNode node) {
    private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}_$][\\p{L}\\d_$]*");

    private Match member(String name) {
      return new Match(this, name, node.get(name));
    }

    private Match cell(int index) {
      return new Match(this, index, node.get(index));
    }

    private Place place() {
      return new Place(parent == null ? null : parent.node, key);
    }

    private StringBuilder path() {
      if (parent == null) {
        return new StringBuilder("$");
      }
      StringBuilder path = parent.path();
      if (!(key instanceof String name)) {
        path.append('[').append(key).append(']');
      } else if (IDENTIFIER.matcher(name).matches()) {
        path.append('.').append(name);
      } else {
        JsonText.quote(name, path.append('.'));
      }
      return path;
    }

    private List<Match> withDescendants() {
      List<Match> all = new ArrayList<>();
      addWithDescendants(all);
      return all;
    }

    private void addWithDescendants(List<Match> all) {
      all.add(this);
      if (!node.isEmpty()) {
        step(node.isArray() ? ALL : new Member(null), this)
            .forEach(child -> child.addWithDescendants(all));
      }
    }
  }

  private sealed interface Leg {}

  /** A null {@code name} matches all members. */
  private record Member(String name) implements Leg {}

  /** A range of array elements. With {@code fromEnd}, the index counts from the last element. */
  private record Cells(int from, boolean fromEnd, int to, boolean toEnd, boolean one)
      implements Leg {
    int first(int size) {
      return fromEnd ? size - 1 - from : from;
    }

    /** The single cell that it names, or null. */
    JsonNode only(JsonNode node) {
      return node.isArray() ? node.get(first(node.size())) : first(1) == 0 ? node : null;
    }

    int last(int size) {
      return toEnd ? size - 1 - to : to;
    }
  }

  private record Descendants() implements Leg {}

  private static final Cells ALL = new Cells(-1, false, 0, true, false);

  /** A statement asks for the same path in each row. A path replaces the one in its slot. */
  private static final AtomicReferenceArray<JsonPath> RECENT = new AtomicReferenceArray<>(256);

  private static final int MAX_CACHED_LENGTH = 256;

  private final String text;
  private final List<Leg> legs = new ArrayList<>();
  private int at = 1;

  private JsonPath(String text) {
    this.text = text;
  }

  public static JsonPath parse(String given) {
    int slot = given.hashCode() & (RECENT.length() - 1);
    JsonPath path = RECENT.get(slot);
    if (path == null || !path.text.equals(given)) {
      path = new JsonPath(given.strip());
      path.parse();
      if (given.length() <= MAX_CACHED_LENGTH) {
        RECENT.set(slot, path);
      }
    }
    return path;
  }

  private RuntimeException invalid() {
    return SqlError.INVALID_JSON_PATH.with(at);
  }

  private char next() {
    if (at >= text.length()) {
      throw invalid();
    }
    return text.charAt(at);
  }

  private void parse() {
    if (!text.startsWith("$")) {
      at = 0;
      throw invalid();
    }
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '.') {
        at++;
        legs.add(member());
      } else if (c == '[') {
        at++;
        legs.add(cells());
      } else if (text.startsWith("**", at)) {
        at += 2;
        legs.add(new Descendants());
      } else if (Character.isWhitespace(c)) {
        at++;
      } else {
        throw invalid();
      }
    }
    if (!legs.isEmpty() && legs.getLast() instanceof Descendants) {
      throw invalid();
    }
  }

  private Leg member() {
    while (Character.isWhitespace(next())) {
      at++;
    }
    if (next() == '*') {
      at++;
      return new Member(null);
    }
    if (next() == '"') {
      return new Member(quotedName());
    }
    int start = at;
    while (at < text.length()
        && (Character.isLetterOrDigit(text.charAt(at)) || "_$".indexOf(text.charAt(at)) >= 0)) {
      at++;
    }
    if (at == start || Character.isDigit(text.charAt(start))) {
      throw invalid();
    }
    return new Member(text.substring(start, at));
  }

  private String quotedName() {
    int start = at++;
    while (next() != '"') {
      at += next() == '\\' ? 2 : 1;
    }
    try {
      return JsonText.parse(text.substring(start, ++at)).textValue();
    } catch (JsonText.Invalid e) {
      throw invalid();
    }
  }

  private Leg cells() {
    int end = text.indexOf(']', at);
    if (end < 0) {
      throw invalid();
    }
    String inside = text.substring(at, end).strip();
    if (inside.equals("*")) {
      at = end + 1;
      return ALL;
    }
    String[] ends = inside.split("\\s+to\\s+", 2);
    int from = cell(ends[0]);
    int to = ends.length == 2 ? cell(ends[1]) : from;
    boolean fromEnd = ends[0].startsWith("last");
    boolean toEnd = ends.length == 2 ? ends[1].startsWith("last") : fromEnd;
    if (fromEnd == toEnd && (fromEnd ? from < to : from > to)) {
      throw invalid();
    }
    at = end + 1;
    return new Cells(from, fromEnd, to, toEnd, ends.length == 1);
  }

  private int cell(String written) {
    String number = written.strip();
    if (number.equals("last")) {
      return 0;
    }
    number = number.replaceFirst("^last\\s*-\\s*", "");
    if (!number.matches("\\d{1,9}")) {
      throw invalid();
    }
    return Integer.parseInt(number);
  }

  /** Whether the path can match several locations. */
  public boolean hasWildcard() {
    for (Leg leg : legs) {
      if (!(leg instanceof Member(String name) && name != null)
          && !(leg instanceof Cells cells && cells.one())) {
        return true;
      }
    }
    return false;
  }

  public List<JsonNode> find(JsonNode document) {
    return find(document, () -> {});
  }

  /** {@code check} runs for each step from a match, and may throw. */
  public List<JsonNode> find(JsonNode document, Runnable check) {
    if (hasWildcard()) {
      return locate(document, check).stream().map(Match::node).toList();
    }
    JsonNode node = document;
    for (int i = 0; node != null && i < legs.size(); i++) {
      node =
          legs.get(i) instanceof Member(String name)
              ? node.get(name)
              : ((Cells) legs.get(i)).only(node);
    }
    return node == null ? List.of() : List.of(node);
  }

  /** The matches in document order, each only once. */
  private List<Match> locate(JsonNode document, Runnable check) {
    List<Match> found = List.of(new Match(null, "$", document));
    for (Leg leg : legs) {
      Map<Place, Match> next = new LinkedHashMap<>();
      for (Match match : found) {
        check.run();
        step(leg, match).forEach(child -> next.putIfAbsent(child.place(), child));
      }
      found = List.copyOf(next.values());
    }
    return found;
  }

  private static List<Match> step(Leg leg, Match from) {
    JsonNode node = from.node;
    return switch (leg) {
      case Member member when member.name() == null ->
          JsonText.keys(node).stream().map(from::member).toList();
      case Member member ->
          node.has(member.name()) ? List.of(from.member(member.name())) : List.of();
      case Cells cells when node.isArray() ->
          IntStream.range(
                  Math.max(0, cells.first(node.size())),
                  Math.min(node.size(), cells.last(node.size()) + 1))
              .mapToObj(from::cell)
              .toList();
      case Cells cells ->
          !cells.equals(ALL) && cells.first(1) <= 0 && cells.last(1) >= 0
              ? List.of(from)
              : List.of();
      case Descendants _ -> from.withDescendants();
    };
  }

  public void requireOnePlace() {
    if (hasWildcard()) {
      throw SqlError.JSON_PATH_NO_WILDCARD.with();
    }
  }

  /** Changes the document in place and returns it. If the path is {@code $}, returns the value. */
  public JsonNode change(JsonNode document, JsonNode value, Change how) {
    requireOnePlace();
    if (legs.isEmpty()) {
      return how == Change.INSERT ? document : value;
    }
    List<JsonNode> parents = parent().find(document);
    if (parents.isEmpty()) {
      return document;
    }
    JsonNode parent = parents.get(0);
    if (legs.getLast() instanceof Member member && parent instanceof ObjectNode object) {
      boolean there = object.has(member.name());
      if (there ? how != Change.INSERT : how != Change.REPLACE) {
        object.set(member.name(), value);
      }
    } else if (legs.getLast() instanceof Cells cells && parent instanceof ArrayNode array) {
      int index = cells.first(array.size());
      if (index >= 0 && index < array.size()) {
        if (how != Change.INSERT) {
          array.set(index, value);
        }
      } else if (how != Change.REPLACE) {
        array.insert(Math.clamp(index, 0, array.size()), value);
      }
    } else if (legs.getLast() instanceof Cells cells) {
      int index = cells.first(1);
      if (index == 0) {
        return parent().direct(document).change(document, value, how);
      }
      if (how != Change.REPLACE) {
        return parent()
            .direct(document)
            .change(
                document,
                JsonNodeFactory.instance
                    .arrayNode()
                    .add(parent)
                    .insert(Math.clamp(index, 0, 1), value),
                Change.REPLACE);
      }
    }
    return document;
  }

  private JsonPath parent() {
    JsonPath parent = new JsonPath(text);
    parent.legs.addAll(legs.subList(0, legs.size() - 1));
    return parent;
  }

  /** The same existing place, without the legs that select a non-array value as its own cell. */
  private JsonPath direct(JsonNode document) {
    JsonPath direct = new JsonPath(text);
    JsonNode node = document;
    for (Leg leg : legs) {
      JsonNode next =
          leg instanceof Member(String name) ? node.get(name) : ((Cells) leg).only(node);
      if (next != node) {
        direct.legs.add(leg);
      }
      node = next;
    }
    return direct;
  }

  /** Removes the value at this path. {@code $} cannot be removed. */
  public JsonNode remove(JsonNode document) {
    requireOnePlace();
    if (legs.isEmpty()) {
      throw SqlError.JSON_VACUOUS_PATH.with();
    }
    for (JsonNode parent : parent().find(document)) {
      if (legs.getLast() instanceof Member member && parent instanceof ObjectNode object) {
        object.remove(member.name());
      } else if (legs.getLast() instanceof Cells cells && parent instanceof ArrayNode array) {
        array.remove(cells.first(array.size()));
      }
    }
    return document;
  }

  /** Appends to the array at this path. A non-array value is first wrapped in an array. */
  public JsonNode append(JsonNode document, JsonNode value) {
    requireOnePlace();
    List<JsonNode> found = find(document);
    if (found.isEmpty()) {
      return document;
    }
    if (found.get(0) instanceof ArrayNode array) {
      array.add(value);
      return document;
    }
    ArrayNode array = JsonNodeFactory.instance.arrayNode().add(found.get(0)).add(value);
    return change(document, array, Change.REPLACE);
  }

  /** Inserts the value before the array cell that the path names. */
  public JsonNode insertBefore(JsonNode document, JsonNode value) {
    requireOnePlace();
    if (legs.isEmpty() || !(legs.getLast() instanceof Cells cell)) {
      throw SqlError.JSON_PATH_NOT_ARRAY_CELL.with();
    }
    for (JsonNode parent : parent().find(document)) {
      if (parent instanceof ArrayNode array) {
        array.insert(Math.clamp(cell.first(array.size()), 0, array.size()), value);
      }
    }
    return document;
  }

  /** The paths of the matching strings at or below this path. */
  public Stream<String> search(JsonNode document, Predicate<String> matches, Runnable check) {
    return locate(document, check).stream()
        .flatMap(match -> {
          check.run();
          return match.withDescendants().stream();
        })
        .filter(match -> match.node.isTextual() && matches.test(match.node.textValue()))
        .map(match -> match.path().toString());
  }

  @Override
  public String toString() {
    return text;
  }
}
