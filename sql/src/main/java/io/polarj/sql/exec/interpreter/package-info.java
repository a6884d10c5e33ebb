/** Runs stored procedures, functions and triggers. The executor runs their SQL statements. */
package io.polarj.sql.exec.interpreter;
