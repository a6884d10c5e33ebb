/** Compiled expressions, their evaluation context and their values. The subpackages build on it. */
package io.polarj.sql.expr;
