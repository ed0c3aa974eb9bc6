/** What the market maker is measured on: a chain of options, a made-up day of orders, and weeks of the demo's market. */
package org.calx.bench.maker;
