/** A host's certificate files, and the TLS contexts that authenticate its connections with them. */
package io.polarj.platform.net.tls;
