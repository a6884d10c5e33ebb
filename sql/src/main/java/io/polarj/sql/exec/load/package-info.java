/** The files of LOAD DATA: where they come from, and how they are split into fields. */
package io.polarj.sql.exec.load;
