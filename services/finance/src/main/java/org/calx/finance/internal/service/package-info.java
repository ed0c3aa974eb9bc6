/** The running service: its transactions, its timed work, and the routing of the exchange's answers. */
package org.calx.finance.internal.service;
