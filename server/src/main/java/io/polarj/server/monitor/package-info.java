/** The statistics that a database node reports on request, and their messages. */
package io.polarj.server.monitor;
