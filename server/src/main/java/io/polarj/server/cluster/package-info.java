/** Starts and supervises the roles of this host, as threads or as processes. */
package io.polarj.server.cluster;
