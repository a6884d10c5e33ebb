/**
 * The single entry point for statements. It parses and authorizes each one, and dispatches it to
 * {@code admin}, {@code interpreter} or {@code exec}.
 */
package io.polarj.sql.dispatch;
