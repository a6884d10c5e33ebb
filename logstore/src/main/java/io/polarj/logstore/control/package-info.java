/** The control plane's part: detecting and replacing lost log nodes and page servers. */
package io.polarj.logstore.control;
