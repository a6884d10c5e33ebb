/** {@code polarj bench soak}: a long, steady workload under which no resource may grow. */
package io.polarj.verify.soak;
