/** What the tests of all modules share: their seed, their ports, the report of their CPU time, and the end of one that hangs. */
package org.calx.report;
