/** The interface through which statements deliver results to the protocol layer. */
package io.polarj.sql.session.result;
