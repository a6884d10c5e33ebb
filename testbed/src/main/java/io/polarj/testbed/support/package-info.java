/** How the campaigns run other programs and wait for conditions. */
package io.polarj.testbed.support;
