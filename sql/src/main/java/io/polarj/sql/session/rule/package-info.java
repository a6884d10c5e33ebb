/** Applies the statement rules on one node: matching, refusal and concurrency limits. */
package io.polarj.sql.session.rule;
