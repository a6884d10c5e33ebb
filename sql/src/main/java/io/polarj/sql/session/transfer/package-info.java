/** The state of a session, as the proxy carries it from one node to another. */
package io.polarj.sql.session.transfer;
