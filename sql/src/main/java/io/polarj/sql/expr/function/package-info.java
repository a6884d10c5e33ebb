/** The framework for scalar functions: definitions, the registry, operands and result types. */
package io.polarj.sql.expr.function;
