package io.polarj.engine.schema;

/**
 * An optional part of a table definition, which release 0.2 cannot store. A definition holds at
 * most one extension of each class. Implementations are immutable and compare by value, and {@code
 * ExtensionFormat} lists their stored forms.
 */
public interface TableExtension {
  /** The name of the feature in messages, such as "a partitioned table". */
  String feature();
}
