//! A call spread on the period's average. Prices, parameters and the payout are whole micros: 2.81 is 2_810_000.
#![no_std]

const ONE: i64 = 1_000_000;

fn payout(fixings: &[i64], _second: &[i64], parameters: &[i64; 8]) -> i64 {
    let [lower, upper, hours, ..] = *parameters;
    let mean = fixings.iter().sum::<i64>() / fixings.len() as i64;
    (mean.max(lower).min(upper) - lower) * (hours / ONE)
}

/// # Safety
/// The exchange passes two series with their lengths, and eight parameters.
#[no_mangle]
pub unsafe extern "C" fn payoff(
    fixings: *const i64,
    count: usize,
    second: *const i64,
    second_count: usize,
    parameters: &[i64; 8],
) -> i64 {
    use core::slice::from_raw_parts;
    payout(from_raw_parts(fixings, count), from_raw_parts(second, second_count), parameters)
}

/// A panic traps, and the contract pays its fallback.
#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    core::arch::wasm32::unreachable()
}
