/** The image's entry point: a one-host cluster with the conventions of the MySQL image. */
package io.polarj.server.container;
