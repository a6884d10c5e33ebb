/** The log service and the page servers. README.md describes the design. */
package io.polarj.logstore;
