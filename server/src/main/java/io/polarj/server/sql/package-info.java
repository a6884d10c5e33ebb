/** {@code polarj sql}: a small SQL client on JDBC and JLine. */
package io.polarj.server.sql;
