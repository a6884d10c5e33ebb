/** The commands that create, change and delete instances and branches. */
package io.polarj.server.instance;
