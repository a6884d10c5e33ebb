/** Global transaction identifiers, which both directions of binlog replication use. */
package io.polarj.sql.binlog;
