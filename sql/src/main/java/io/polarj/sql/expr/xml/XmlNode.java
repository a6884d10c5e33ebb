package io.polarj.sql.expr.xml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The root, an element or an attribute of a fragment, with its place in the source. As in MySQL,
 * text is not a node: it belongs to the node that directly contains it. Only {@link XmlParser}
 * changes a node.
 */
@NullMarked
public final class XmlNode {
  static final Comparator<XmlNode> DOCUMENT_ORDER =
      Comparator.comparingInt(node -> node.kind == Kind.ROOT ? -1 : node.start);

  enum Kind {
    ROOT,
    ELEMENT,
    ATTRIBUTE
  }

  record Text(int start, String value) {}

  final Kind kind;
  final String name;
  final @Nullable XmlNode parent;
  final List<XmlNode> children = new ArrayList<>(0);
  final List<XmlNode> attributes = new ArrayList<>(0);
  final List<Text> texts = new ArrayList<>(0);
  final int start;
  int end;

  XmlNode(Kind kind, String name, @Nullable XmlNode parent, int start) {
    this.kind = kind;
    this.name = name;
    this.parent = parent;
    this.start = start;
  }

  /** The source with the replacement in place of this node's markup. */
  public String replaceIn(String source, String replacement) {
    return source.substring(0, start) + replacement + source.substring(end);
  }

  /** The texts of the nodes in document order, from the first that is not empty. */
  static List<String> texts(Collection<XmlNode> nodes) {
    return nodes.stream()
        .flatMap(node -> node.texts.stream())
        .sorted(Comparator.comparingInt(Text::start))
        .map(Text::value)
        .dropWhile(String::isEmpty)
        .toList();
  }
}
