/** The cluster endpoint: its sockets and its event loops. */
package io.polarj.proxy;
