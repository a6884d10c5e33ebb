/** The SQL lexer, multi-statement splitting, and the digest that keys the plan cache. */
package io.polarj.sql.lex;
