/** {@code polarj branch}: writable copies of the database on volume clones. */
package io.polarj.server.branch;
