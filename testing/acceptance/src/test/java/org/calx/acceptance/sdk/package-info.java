/** The SDKs, foreign clients and the published contract, against a real gateway. */
package org.calx.acceptance.sdk;
