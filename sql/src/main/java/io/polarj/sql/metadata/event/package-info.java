/** The definitions of scheduled events, and the calculation of their times. */
package io.polarj.sql.metadata.event;
