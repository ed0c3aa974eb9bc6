/** The commands of federated learning. */
package org.calx.app.federation;
