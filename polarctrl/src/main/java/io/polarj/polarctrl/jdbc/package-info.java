/**
 * PolarCtrl's store in an SQL database: {@link io.polarj.polarctrl.jdbc.JdbcCtrlStore}. It may
 * block, because PolarCtrl is not on the I/O path.
 */
package io.polarj.polarctrl.jdbc;
