/**
 * The row-write path. Every DML statement changes rows through {@link
 * io.polarj.sql.exec.write.TableWriter}, which applies CHECK constraints, AUTO_INCREMENT and
 * IGNORE. Below it, {@code RowStore} calls the engine and enforces foreign keys. Cascaded changes
 * enter at that lower level, because MySQL applies no statement-level behavior to them.
 */
package io.polarj.sql.exec.write;
