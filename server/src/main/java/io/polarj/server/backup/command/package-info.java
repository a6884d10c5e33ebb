/** {@code polarj backup} and {@code polarj restore}. */
package io.polarj.server.backup.command;
