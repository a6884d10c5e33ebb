/**
 * Decides whether a cluster is healthy, and what an operator should do next. {@code polarj status},
 * {@code polarj host wait} and the console share these findings.
 */
package io.polarj.server.health;
