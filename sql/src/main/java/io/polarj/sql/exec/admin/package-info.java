/**
 * Session and administration statements: transaction control, SET, SHOW, USE and KILL. They have a
 * recursive-descent parser and never reach the planner.
 */
package io.polarj.sql.exec.admin;
