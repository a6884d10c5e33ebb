package io.polarj.sql.expr.xml;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.xml.XmlNode.Kind;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import org.jaxen.Context;
import org.jaxen.DefaultNavigator;
import org.jaxen.XPath;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Shows one fragment to Jaxen for one evaluation. Every axis and every text passes through here, so
 * this is where the evaluation's work and memory are bounded, and where KILL reaches it. Not
 * thread-safe.
 */
@NullMarked
@SuppressWarnings("serial") // Jaxen's interface is Serializable, but nothing serializes it.
final class XmlNavigator extends DefaultNavigator {
  private static final long BASE_STEPS = 10_000_000;
  private static final long STEPS_PER_CHARACTER = 20;
  private static final long STEPS_PER_CHECK = 1 << 14;

  /** The number of tokens bounds how many shorter values exist at once. */
  private static final long MIN_RESERVED_LENGTH = 1024;

  private final XmlNode root;
  private final TextRules rules;
  private final Runnable checkInterrupted;
  private final LongConsumer reserve;
  private long reservedLength;
  private long steps;
  private long nextCheck = STEPS_PER_CHECK;

  XmlNavigator(XPathQuery.Input input) {
    this.root = input.root();
    this.rules = input.rules();
    this.checkInterrupted = input.checkInterrupted();
    this.reserve = input.reserve();
  }

  static XmlNavigator of(Context context) {
    return (XmlNavigator) context.getNavigator();
  }

  XmlNode root() {
    return root;
  }

  TextRules rules() {
    return rules;
  }

  /** Counts visited nodes or characters. */
  void count(long work) {
    steps += work + 1;
    if (steps >= nextCheck) {
      nextCheck = steps + STEPS_PER_CHECK;
      checkInterrupted.run();
      if (steps > BASE_STEPS + STEPS_PER_CHARACTER * root.end) {
        throw SqlError.UNKNOWN.with(
            "XPATH error: the expression visits the same nodes too often; move paths out of its"
                + " predicates");
      }
    }
  }

  /** Counts a string of that length, or a value of its size, until the evaluation ends. */
  void reserve(long length) {
    if (length >= MIN_RESERVED_LENGTH) {
      reservedLength += length;
      reserve.accept(reservedLength);
    }
  }

  /** Counts the work and the memory before it builds the string. */
  String join(String separator, List<String> parts) {
    long length = parts.stream().mapToLong(part -> separator.length() + part.length()).sum();
    count(length);
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    reserve(length);
    return String.join(separator, parts);
  }

  static List<XmlNode> nodes(List<?> nodeSet) {
    return nodeSet.stream().map(XmlNode.class::cast).toList();
  }

  String text(List<?> nodeSet) {
    count(nodeSet.size());
    return join(" ", XmlNode.texts(nodes(nodeSet)));
  }

  private Iterator<XmlNode> visit(List<XmlNode> nodes) {
    count(nodes.size());
    return nodes.iterator();
  }

  @Override
  public Iterator<XmlNode> getChildAxisIterator(Object node) {
    return visit(((XmlNode) node).children);
  }

  @Override
  public Iterator<XmlNode> getAttributeAxisIterator(Object node) {
    return visit(((XmlNode) node).attributes);
  }

  @Override
  public Iterator<XmlNode> getNamespaceAxisIterator(Object node) {
    return Collections.emptyIterator();
  }

  @Override
  public Iterator<XmlNode> getParentAxisIterator(Object node) {
    XmlNode parent = ((XmlNode) node).parent;
    return visit(parent == null ? List.of() : List.of(parent));
  }

  @Override
  public @Nullable Object getParentNode(Object node) {
    count(0);
    return ((XmlNode) node).parent;
  }

  @Override
  public Object getDocumentNode(Object node) {
    return root;
  }

  @Override
  public boolean isDocument(Object node) {
    return node instanceof XmlNode own && own.kind == Kind.ROOT;
  }

  @Override
  public boolean isElement(Object node) {
    return node instanceof XmlNode own && own.kind == Kind.ELEMENT;
  }

  @Override
  public boolean isAttribute(Object node) {
    return node instanceof XmlNode own && own.kind == Kind.ATTRIBUTE;
  }

  @Override
  public String getElementName(Object node) {
    return ((XmlNode) node).name;
  }

  @Override
  public String getElementQName(Object node) {
    return getElementName(node);
  }

  @Override
  public String getAttributeName(Object node) {
    return getElementName(node);
  }

  @Override
  public String getAttributeQName(Object node) {
    return getElementName(node);
  }

  @Override
  public String getElementStringValue(Object node) {
    return text(List.of(node));
  }

  @Override
  public String getAttributeStringValue(Object node) {
    return text(List.of(node));
  }

  // A prefix is just part of a name, and the other kinds of nodes do not exist.

  @Override
  public String getElementNamespaceUri(Object node) {
    return "";
  }

  @Override
  public String getAttributeNamespaceUri(Object node) {
    return "";
  }

  @Override
  public boolean isNamespace(Object node) {
    return false;
  }

  @Override
  public boolean isComment(Object node) {
    return false;
  }

  @Override
  public boolean isText(Object node) {
    return false;
  }

  @Override
  public boolean isProcessingInstruction(Object node) {
    return false;
  }

  @Override
  public String getCommentStringValue(Object node) {
    throw new IllegalArgumentException("not a comment");
  }

  @Override
  public String getTextStringValue(Object node) {
    throw new IllegalArgumentException("not a text node");
  }

  @Override
  public String getNamespaceStringValue(Object node) {
    throw new IllegalArgumentException("not a namespace");
  }

  @Override
  public String getNamespacePrefix(Object node) {
    throw new IllegalArgumentException("not a namespace");
  }

  @Override
  public XPath parseXPath(String expression) {
    throw new UnsupportedOperationException("no XPath function evaluates another expression");
  }
}
