/** In descending order, which is the order that the parts of a duration must have. */
const UNITS: [names: string, milliseconds: bigint][] = [
  ["w|weeks?", 604_800_000n],
  ["d|days?", 86_400_000n],
  ["h|hrs?|hours?", 3_600_000n],
  ["m|mins?|minutes?", 60_000n],
  ["s|secs?|seconds?", 1000n],
  ["ms|msec|millis|milliseconds?", 1n],
];

// Each pattern has one group for each unit, from weeks on. Three decimals could be meant as thousands.
const PARTS = UNITS.map(([names]) => String.raw`(?:(\d{1,18}(?:\.\d{1,2})?) *(?:${names}) *)?`);
const PLAIN = new RegExp(`^(?=.)${PARTS.join("")}$`);
const ISO_8601 = /^p(?=.)()(?:(\d+)d)?(?:t(?=.)(?:(\d+)h)?(?:(\d+)m)?(?:(\d+(?:[.,]\d{1,9})?)s)?)?$/;

const DECIMALS = 9;
const SCALE = 10n ** BigInt(DECIMALS);

/** Parses the CLI's durations, such as `1h30m`. Returns NaN for other text, or for a fraction of a millisecond. */
export function millisecondsOf(text: string): number {
  const counts = PLAIN.exec(text.toLowerCase()) ?? ISO_8601.exec(text.toLowerCase());
  if (!counts) {
    return NaN;
  }
  let scaled = 0n;
  for (const [index, [, unitMs]] of UNITS.entries()) {
    const [whole = "", fraction = ""] = (counts[index + 1] ?? "").split(/[.,]/);
    scaled += BigInt(whole + fraction.padEnd(DECIMALS, "0")) * unitMs;
  }
  return scaled % SCALE === 0n ? Number(scaled / SCALE) : NaN;
}
