/** What the acceptor keeps on disk. It survives the death of the process; it is not synced, so a power cut can lose its tail. */
package org.calx.fix.store;
