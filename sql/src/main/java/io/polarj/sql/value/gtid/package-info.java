/** Sets of global transaction identifiers, as functions, variables and replication use them. */
package io.polarj.sql.value.gtid;
