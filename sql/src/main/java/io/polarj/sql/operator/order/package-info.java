/** The order and equality of rows: sorts, limits and set operations. */
package io.polarj.sql.operator.order;
