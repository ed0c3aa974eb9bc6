/** Exact arithmetic on decimals written as strings. A number stands for the digits that JavaScript prints for it. */
type Operand = string | number;

function read(value: Operand): { units: bigint; scale: number } {
  const [, whole, fraction = '', exponent = '0'] =
    /^(-?\d+)(?:\.(\d+))?(?:e([+-]?\d{1,3}))?$/i.exec(String(value)) ?? [];
  if (whole === undefined) throw new RangeError(`${value} is not a decimal`);
  const scale = fraction.length - Number(exponent);
  return { units: BigInt(whole + fraction) * 10n ** BigInt(Math.max(0, -scale)), scale: Math.max(0, scale) };
}

function write(units: bigint, scale: number): string {
  const digits = (units < 0n ? -units : units).toString().padStart(scale + 1, '0');
  const point = digits.length - scale;
  const fraction = digits.slice(point).replace(/0+$/, '');
  return (units < 0n ? '-' : '') + digits.slice(0, point) + (fraction && `.${fraction}`);
}

function align(a: Operand, b: Operand): [bigint, bigint, number] {
  const [x, y] = [read(a), read(b)];
  const scale = Math.max(x.scale, y.scale);
  return [x.units * 10n ** BigInt(scale - x.scale), y.units * 10n ** BigInt(scale - y.scale), scale];
}

export function add(a: Operand, b: Operand): string {
  const [x, y, scale] = align(a, b);
  return write(x + y, scale);
}

export function subtract(a: Operand, b: Operand): string {
  const [x, y, scale] = align(a, b);
  return write(x - y, scale);
}

export function multiply(a: Operand, b: Operand): string {
  const [x, y] = [read(a), read(b)];
  return write(x.units * y.units, x.scale + y.scale);
}

/** Negative if `a` is less than `b`, 0 if they are equal, else positive. */
export function compare(a: Operand, b: Operand): number {
  const [x, y] = align(a, b);
  return Math.sign(Number(x - y));
}

/** How many whole ticks a price is, rounded toward zero. */
export function ticks(price: Operand, tickSize: Operand): bigint {
  const [x, y] = align(price, tickSize);
  return x / y;
}
