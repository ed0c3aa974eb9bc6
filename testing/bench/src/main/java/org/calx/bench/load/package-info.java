/** The design load: a node and a gateway with a million accounts, a steady stream of orders, and the venue's large jobs beside it. */
package org.calx.bench.load;
