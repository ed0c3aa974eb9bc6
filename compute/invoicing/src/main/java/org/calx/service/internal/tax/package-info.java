/** Value-added tax: its rules, its entries, and the numbered papers that state it. Not a supported API. */
package org.calx.service.internal.tax;
