;; Pays 730 times the average's excess over the first parameter.
;; wat2wasm spread.wat && wat2wasm --debug-names spread.wat -o spread-names.wasm (wabt 1.0.32)
(module $spread
  (memory (export "memory") 1)
  (global $hours i64 (i64.const 730))
  (data (i32.const 16) "spread")
  (func $max (param $a i64) (param $b i64) (result i64)
    (select (local.get $a) (local.get $b) (i64.gt_s (local.get $a) (local.get $b))))
  (func $payoff (export "payoff")
    (param $fixings i32) (param $days i32) (param $second i32) (param $secondDays i32) (param $parameters i32) (result i64)
    (local $day i32) (local $sum i64)
    (block $done
      (loop $next
        (br_if $done (i32.ge_u (local.get $day) (local.get $days)))
        (local.set $sum
          (i64.add (local.get $sum) (i64.load (i32.add (local.get $fixings) (i32.shl (local.get $day) (i32.const 3))))))
        (local.set $day (i32.add (local.get $day) (i32.const 1)))
        (br $next)))
    (i64.mul
      (global.get $hours)
      (call $max
        (i64.const 0)
        (i64.sub (i64.div_s (local.get $sum) (i64.extend_i32_u (local.get $days))) (i64.load (local.get $parameters)))))))
