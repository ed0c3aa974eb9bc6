/** The commands that reconcile bank statements and list withdrawals. */
package org.calx.app.bank;
