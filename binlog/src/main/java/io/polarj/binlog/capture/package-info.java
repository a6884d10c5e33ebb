/** Decides which changes the binary log gets, and writes DDL so that MySQL can repeat it. */
package io.polarj.binlog.capture;
