/** Accounts, allocation and segregation, in exact integers. Amounts are millionths of a currency. */
package org.calx.broker.money;
