package org.calx.fix.session;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.calx.gateway.guard.Guards;
import org.calx.gateway.rpc.Dispatcher;

/**
 * What connections need from the acceptor.
 *
 * @param loop runs a task on the gateway's loop, unless the acceptor is closed
 * @param isOpen whether the acceptor has recovered and takes logons
 */
public record Host(Sessions sessions, Dispatcher dispatcher, Guards guards, Executor loop, BooleanSupplier isOpen) {}
