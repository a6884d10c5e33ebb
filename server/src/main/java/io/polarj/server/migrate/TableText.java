package io.polarj.server.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The output of SHOW CREATE TABLE, divided into its columns, keys and constraints. */
record TableText(String head, List<Element> elements, String options) {
  /** One line. A term ends at a space outside of quotes and parentheses. */
  record Element(List<String> terms) {
    private static final Pattern LITERAL =
        Pattern.compile("[bx]?" + SqlText.STRING + "|-?\\d[\\w.+-]*");

    boolean isColumn() {
      return terms.getFirst().startsWith("`");
    }

    /** The quoted name of a column. */
    String name() {
      return terms.getFirst();
    }

    /** The type of a column, without its length or members. */
    String typeName() {
      return terms.get(1).replaceFirst("(?s)\\(.*", "");
    }

    boolean hasMembers() {
      return typeName().matches("enum|set");
    }

    boolean hasLiteralDefault() {
      return after("DEFAULT").filter(LITERAL.asMatchPredicate()).isPresent();
    }

    Optional<String> after(String term) {
      return terms.stream().dropWhile(each -> !each.equals(term)).skip(1).findFirst();
    }

    Element withAfter(String term, String replacement) {
      List<String> changed = new ArrayList<>(terms);
      changed.set(terms.indexOf(term) + 1, replacement);
      return new Element(changed);
    }

    @Override
    public String toString() {
      return String.join(" ", terms);
    }
  }

  /** MySQL labels the text as utf8mb3, so a conversion would destroy four-byte characters. */
  static TableText read(Client server, String table) {
    List<String> parts =
        SqlText.split(
            SqlText.decode(server.unconverted("SHOW CREATE TABLE " + table, "Create Table")), " ");
    return new TableText(
        String.join(" ", parts.subList(0, 3)),
        SqlText.split(SqlText.inside(parts.get(3)), ",").stream()
            .map(line ->
                new Element(
                    SqlText.split(line.strip(), " ").stream()
                        .filter(term -> !term.isEmpty())
                        .toList()))
            .toList(),
        String.join(" ", parts.subList(4, parts.size())));
  }

  List<Element> columns() {
    return elements.stream().filter(Element::isColumn).toList();
  }

  TableText map(UnaryOperator<Element> change) {
    return new TableText(head, elements.stream().map(change).toList(), options);
  }

  @Override
  public String toString() {
    return elements.stream()
        .map(Element::toString)
        .collect(Collectors.joining(",\n  ", head + " (\n  ", "\n) " + options));
  }
}
