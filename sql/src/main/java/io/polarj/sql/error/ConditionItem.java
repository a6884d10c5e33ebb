package io.polarj.sql.error;

/** The properties of an error or warning that SIGNAL sets and GET DIAGNOSTICS reads. */
public enum ConditionItem {
  CLASS_ORIGIN,
  SUBCLASS_ORIGIN,
  CONSTRAINT_CATALOG,
  CONSTRAINT_SCHEMA,
  CONSTRAINT_NAME,
  CATALOG_NAME,
  SCHEMA_NAME,
  TABLE_NAME,
  COLUMN_NAME,
  CURSOR_NAME,
  MESSAGE_TEXT,
  MYSQL_ERRNO,
  RETURNED_SQLSTATE
}
