/** {@code polarj check}, on a stopped cluster or on a snapshot of a running one. */
package io.polarj.server.check;
