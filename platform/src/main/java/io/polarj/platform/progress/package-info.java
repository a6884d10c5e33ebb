/** Progress reports of long operations. */
package io.polarj.platform.progress;
