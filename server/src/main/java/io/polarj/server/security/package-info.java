/** The cluster's certificate authority, and how a host's roles and tools use what it issues. */
package io.polarj.server.security;
