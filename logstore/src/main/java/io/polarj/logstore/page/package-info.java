/** The page server, which builds pages from the log, and its client. */
package io.polarj.logstore.page;
