/** Orders over gRPC. {@code broker.proto} is the contract; it is read at start, so the build needs no code generator. */
package org.calx.protocols.grpc;
