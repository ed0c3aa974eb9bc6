/**
 * Funds that hold month futures in an account of their own. A fund's net assets are that account's equity at the settlement prices, less
 * what it owes. Orders are dealt at a NAV that nobody knew when they were placed, and rounding favours the fund.
 */
package org.calx.finance.fund;
