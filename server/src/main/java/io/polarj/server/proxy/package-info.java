/** Runs the proxy module as a role of the cluster. */
package io.polarj.server.proxy;
