/** {@code polarj bench faults}: a campaign of signals and destroyed disks on storage alone. */
package io.polarj.verify.faults;
