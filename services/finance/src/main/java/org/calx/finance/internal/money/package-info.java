/** The types of the service's entries, and the one class that moves held cash by them. */
package org.calx.finance.internal.money;
