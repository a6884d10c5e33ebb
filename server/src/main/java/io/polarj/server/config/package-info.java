/** Settings, the data directory and the cluster's identity. */
package io.polarj.server.config;
