/** The API for programs that run a cluster inside their own JVM. */
package io.polarj.server.embedded;
