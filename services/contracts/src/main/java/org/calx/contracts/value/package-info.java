/** What a payoff pays and is worth, found by running its own module. Nothing here moves money, so it may use floating point. */
package org.calx.contracts.value;
