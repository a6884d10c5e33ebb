/** The kernel interface of FUSE: mounting, and transferring messages through /dev/fuse. */
package io.polarj.platform.fuse;
