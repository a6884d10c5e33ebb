/** Logging configuration. */
package io.polarj.server.log;
