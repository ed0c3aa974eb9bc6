package org.calx.contracts.wasm;

import org.calx.model.PayoffEngine;
import org.calx.model.PayoffRun;
import org.calx.model.PayoffTerms;

/** The engine that the core loads. */
public final class WasmEngine implements PayoffEngine {

    @Override
    public boolean admits(byte[] code) {
        try {
            PayoffModule.admit(code);
            return true;
        } catch (ModuleRejectedException e) {
            return false;
        }
    }

    @Override
    public PayoffRun run(byte[] code, PayoffTerms terms, long[] fixingsMicros, long[] secondFixingsMicros) {
        return PayoffModule.admit(code)
                .run(terms, fixingsMicros, secondFixingsMicros)
                .toRun();
    }
}
