/** The entry point of the {@code polarj} program. */
package io.polarj.server;
