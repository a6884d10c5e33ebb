package io.polarj.sql.greedy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A kind of argument. A huge one has about the size that it is asked for, in bytes, and is passed
 * in a user variable.
 *
 * @param use the SQL text, in which {@code #} stands for the variable, and {@code ?} for the size
 * @param value computes the SQL text of the variable's value
 */
@NullMarked
record Argument(String name, Family family, String use, @Nullable IntFunction<String> value) {
  /** Arguments that one function is likely to accept together. */
  enum Family {
    TEXT,
    NUMBER,
    TIME,
    JSON,
    XML,
    GEOMETRY,
    WKT,
    WKB,
    GEOJSON
  }

  static final List<Argument> HUGE = new ArrayList<>();

  /** They make a call valid, so that it gets to its huge arguments. */
  static final List<Argument> SMALL = new ArrayList<>();

  static {
    texts();
    numbers();
    documents();
    shapes();
    small(Family.TEXT, "'a'", "'b'", "','", "''", "'(a|b)*c'", "'%b'", "256");
    small(Family.NUMBER, "0", "1", "2", "16", "-1", "0.5");
    small(Family.TIME, "'2024-05-06 07:08:09'", "'07:08:09'", "'+00:00'", "'%Y'", "202405");
    small(
        Family.JSON,
        "'all'",
        "'all'",
        "'b'",
        "'$'",
        "'$[0]'",
        "'$[*]'",
        "'$**.k1'",
        "'$.k1'",
        "'[1]'",
        "'{}'");
    small(Family.XML, "'//a'", "'/a[.=//a]'", "'count(//@*)'", "'//a/following::a'");
    small(
        Family.GEOMETRY, "POINT(1, 1)", "ST_SRID(POINT(1, 1), 4326)", "4326", "3857", "1", "0.01");
  }

  boolean isHuge() {
    return HUGE.contains(this);
  }

  String sql(int size) {
    return use.replace("#", variable(size)).replace("?", Integer.toString(size));
  }

  String variable(int size) {
    return "@" + name + "_" + size;
  }

  @Override
  public String toString() {
    return name;
  }

  private static void texts() {
    repeated(Family.TEXT, "letters", "", "a", "");
    huge(Family.TEXT, "near_miss", n -> "CONCAT(REPEAT('a', %d), 'b')".formatted(n / 2));
    repeated(Family.TEXT, "accents", "", "é€😀", "");
    repeated(Family.TEXT, "combining", "a", "\u0301\u0316", "");
    repeated(Family.TEXT, "ignorable", "", "\\0", "a");
    repeated(Family.TEXT, "spaces", "", " ", "1");
    repeated(Family.TEXT, "list", "", "a,", "b");
    repeated(Family.TEXT, "wildcards", "", "%a_", "b");
    repeated(Family.TEXT, "alternatives", "", "(a|b)?", "c");
    repeated(Family.TEXT, "escapes", "", "\\\\\\'\"\\n", "");
    repeated(Family.TIME, "date_format", "", "%W %M ", "");
    repeated(Family.TIME, "long_date", "2024-05-06 07:08:09.", "1", "");
    huge(Family.TEXT, "bytes", n -> "CAST(REPEAT('a', %d) AS BINARY)".formatted(n));
    huge(Family.TEXT, "latin1", n -> "CONVERT(REPEAT('aé', %d) USING latin1)".formatted(n / 2));
    huge(Family.TEXT, "compressed", n -> "COMPRESS(REPEAT('a', %d))".formatted(4 * n));
    String server = "3e11fa47-71ca-11e1-9e33-";
    listed(Family.TEXT, "gtids", server + "000000000001:", ":", "", 7, i -> "" + (2 * i + 1));
    listed(Family.TEXT, "servers", "", ",", "", 40, i -> server + "%012d:1".formatted(i));
  }

  private static void numbers() {
    repeated(Family.NUMBER, "digits", "", "7", "");
    repeated(Family.NUMBER, "fraction", "0.", "0", "1");
    repeated(Family.NUMBER, "zeros", "1", "0", "");
    for (String number :
        List.of("?", "-?", "'1e?'", "'1e-?'", "1e0 / ?", "2147483647", "~0", "1e308", "1e-308")) {
      HUGE.add(new Argument(number, Family.NUMBER, number, null));
    }
  }

  private static void documents() {
    List<Argument> json =
        List.of(
            listed(Family.JSON, "numbers", "[", ",", "]", 6, Integer::toString),
            listed(Family.JSON, "members", "{", ",", "}", 12, "\"k%d\":1"::formatted),
            listed(Family.JSON, "objects", "[", ",", "]", 14, "{\"k1\":%d}"::formatted),
            repeated(Family.JSON, "strings", "[", "\"a\",", "\"b\"]"),
            repeated(Family.JSON, "nested", "[", "[".repeat(90) + "]".repeat(90) + ",", "1]"));
    json.forEach(
        each -> HUGE.add(new Argument(each.name, Family.JSON, "CAST(# AS JSON)", each.value)));
    huge(
        Family.JSON,
        "long_key",
        n ->
            "CONCAT('{\"', REPEAT('k', %1$d), '\":[', REPEAT('\"b\",', %1$d / 4), '1]}')"
                .formatted(n / 2));
    repeated(Family.JSON, "json_string", "\"", "a", "\"");
    repeated(Family.JSON, "long_path", "$", "[0]", "");
    repeated(Family.JSON, "wide_path", "$", "**[*]", "");
    listed(Family.JSON, "enum_schema", "{\"items\":{\"enum\":[", ",", "]}}", 6, i -> "" + i);
    listed(Family.JSON, "keys_schema", "{\"required\":[", ",", "]}", 9, "\"r%d\""::formatted);
    repeated(Family.JSON, "rules_schema", "{\"allOf\":[", "{\"uniqueItems\":true},", "{}]}");
    repeated(Family.XML, "elements", "", "<a k=\"1\">x</a>", "");
    repeated(Family.XML, "content", "<a>", "x", "</a>");
    listed(Family.XML, "attributes", "<a ", " ", "/>", 9, "k%d=1"::formatted);
    repeated(Family.XML, "path_literal", "contains(/a, \"", "x", "y\")");
  }

  private static void shapes() {
    shape("zigzag", n -> "LINESTRING(" + join(n / 16, ",", i -> point(40.0 * i / n, i % 2)) + ")");
    shape("tangle", n -> "LINESTRING(" + join(n / 16, ",", i -> polar(i * 2.4, 1)) + ")");
    shape("circle", n -> "POLYGON(" + ring(n / 16, 1) + ")");
    shape("star", n -> "POLYGON(" + ring(n / 16, 0.1) + ")");
    shape("points", n -> "MULTIPOINT(" + join(n / 21, ",", i -> polar(i, 1)) + ")");
    shape("lines", n -> "MULTILINESTRING(" + join(n / 41, ",", i -> cell(i, 2)) + ")");
    shape("squares", n -> "MULTIPOLYGON((" + join(n / 93, "),(", i -> cell(i, 5)) + "))");
    shape(
        "holes",
        n -> "POLYGON((-1 -1,9 -1,9 9,-1 9,-1 -1)," + join(n / 84, ",", i -> cell(i, 5)) + ")");
    shape(
        "collection",
        n ->
            "GEOMETRYCOLLECTION("
                + join(n / 67, ",", i -> i % 2 == 0 ? "LINESTRING" + cell(i, 2) : square(i))
                + ")");
  }

  private static void shape(String name, IntFunction<String> text) {
    IntFunction<String> flat = n -> "ST_GeomFromText('" + text.apply(n) + "')";
    huge(Family.GEOMETRY, name, flat);
    huge(Family.GEOMETRY, name + "_4326", n -> "ST_SRID(" + flat.apply(n) + ", 4326)");
    huge(Family.WKT, name + "_wkt", n -> "'" + text.apply(n) + "'");
    huge(Family.WKB, name + "_wkb", n -> "ST_AsBinary(" + flat.apply(n) + ")");
    huge(Family.GEOJSON, name + "_json", n -> "ST_AsGeoJSON(" + flat.apply(n) + ")");
  }

  /** Every second vertex has the inner radius. */
  private static String ring(int vertices, double inner) {
    IntFunction<String> vertex =
        i -> polar(2 * Math.PI * (i % vertices) / vertices, i % vertices % 2 == 0 ? 1 : inner);
    return "(" + join(vertices + 1, ",", vertex) + ")";
  }

  private static String square(int number) {
    return "POLYGON(" + cell(number, 5) + ")";
  }

  /** The first corners of a small square in a grid. */
  private static String cell(int number, int corners) {
    int column = number % 100;
    int row = number / 100;
    IntFunction<String> corner =
        i -> point(column * 0.01 + ((i + 1) & 2) * 0.001, row * 0.004 + (i & 2) * 0.001);
    return "(" + join(corners, ",", corner) + ")";
  }

  private static String polar(double angle, double radius) {
    return point(radius * Math.cos(angle), radius * Math.sin(angle));
  }

  private static String point(double x, double y) {
    return Math.round(x * 1e12) + "e-12 " + Math.round(y * 1e12) + "e-12";
  }

  private static String join(int count, String separator, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(separator));
  }

  private static Argument repeated(
      Family family, String name, String start, String part, String end) {
    return huge(
        family,
        name,
        n -> "CONCAT('%s', REPEAT('%s', %d), '%s')".formatted(start, part, n / part.length(), end));
  }

  private static Argument listed(
      Family family,
      String name,
      String start,
      String separator,
      String end,
      int itemBytes,
      IntFunction<String> item) {
    return huge(family, name, n -> "'" + start + join(n / itemBytes, separator, item) + end + "'");
  }

  private static Argument huge(Family family, String name, IntFunction<String> value) {
    HUGE.add(new Argument(name, family, "#", value));
    return HUGE.getLast();
  }

  private static void small(Family family, String... literals) {
    for (String literal : literals) {
      SMALL.add(new Argument(literal, family, literal, null));
    }
  }
}
