/** Compares the broker's books with its bank's statements. It is a part of the state machine, without clock or I/O. */
package org.calx.broker.internal.bank;
