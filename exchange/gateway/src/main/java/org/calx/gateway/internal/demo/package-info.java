/** What the demo's tour offers to the web page. No other venue has these methods. */
package org.calx.gateway.internal.demo;
