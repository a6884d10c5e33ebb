/**
 * Messages over RDMA: reliable connections, SEND and RECV with credits, and the same frames as TCP.
 */
package io.polarj.platform.net.rdma;
