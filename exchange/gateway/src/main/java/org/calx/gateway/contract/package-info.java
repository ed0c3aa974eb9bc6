/**
 * The declarations of the gateway's own methods and channels: the source of access rules, rate classes, parameter checks and the
 * published contract. The records here describe JSON and are never instantiated; handlers build their answers from the views directly,
 * and a test holds each real answer against its declaration.
 */
package org.calx.gateway.contract;
