/** The routing decisions of the proxy, as sans-I/O state machines. */
package io.polarj.proxy.routing;
