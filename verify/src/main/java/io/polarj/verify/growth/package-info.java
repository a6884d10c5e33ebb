/** {@code polarj bench growth}: finds costs that grow with what is merely there. */
package io.polarj.verify.growth;
