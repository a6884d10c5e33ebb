/** The built-in scalar functions, with one class per family. */
package io.polarj.sql.expr.builtin;
