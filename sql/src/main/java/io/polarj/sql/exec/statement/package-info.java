/** The executable plan of each kind of statement, and its EXPLAIN output. */
package io.polarj.sql.exec.statement;
