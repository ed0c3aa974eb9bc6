/** What market makers owe, and the fees that they earn by it. */
package org.calx.operations.duty;
