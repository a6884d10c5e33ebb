/** Owns the client ports and hands each connection to the database node that should serve it. */
package io.polarj.server.route;
