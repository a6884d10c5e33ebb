/** The web console, its routes on the admin server, and the metrics of the database nodes. */
package io.polarj.server.console;
