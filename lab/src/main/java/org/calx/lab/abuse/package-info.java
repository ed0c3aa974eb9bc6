/** Measures surveillance: simulated abusers on a real exchange core, and false alerts on the demo's honest programs. */
package org.calx.lab.abuse;
