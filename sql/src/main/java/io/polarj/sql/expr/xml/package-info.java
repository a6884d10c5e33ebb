/** XML fragments as MySQL reads them, and Jaxen's XPath in MySQL's dialect. */
package io.polarj.sql.expr.xml;
