/** Reading the durable log. */
package io.polarj.logstore.reader;
