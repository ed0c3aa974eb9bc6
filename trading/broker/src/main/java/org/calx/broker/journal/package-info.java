/** The journal: every input and the decisions that it caused, written before anything leaves the broker. */
package org.calx.broker.journal;
