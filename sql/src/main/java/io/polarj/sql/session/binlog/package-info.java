/** The types that statements share with the binlog module: GTID sets, requests and changes. */
package io.polarj.sql.session.binlog;
