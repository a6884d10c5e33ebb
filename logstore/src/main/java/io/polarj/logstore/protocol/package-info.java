/** The values and messages that all roles share, and their encoding. */
package io.polarj.logstore.protocol;
