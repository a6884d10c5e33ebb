/** Conversions between types: implicit coercion, CAST, and assignment to columns. */
package io.polarj.sql.expr.convert;
