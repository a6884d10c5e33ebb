/** Row estimates, and the planning context that records what a plan relies on. */
package io.polarj.sql.plan.estimate;
