/** The effects of SET, and the variables that SHOW reports for a session. */
package io.polarj.sql.session.variable;
