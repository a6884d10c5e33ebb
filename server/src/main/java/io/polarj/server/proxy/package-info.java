/** The cluster endpoint: its sockets, its event loops and its role. */
package io.polarj.server.proxy;
