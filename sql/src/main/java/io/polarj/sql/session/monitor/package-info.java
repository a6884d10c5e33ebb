/** Status counters, statement digests and the slow query log of a database node. */
package io.polarj.sql.session.monitor;
