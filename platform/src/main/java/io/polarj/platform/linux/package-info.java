/** Linux system calls for which the JDK has no API. */
package io.polarj.platform.linux;
