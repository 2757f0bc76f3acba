import { createPrivateKey, X509Certificate } from "node:crypto";

const SEQUENCE = 0x30;
const KEY_TYPES = ["pkcs8", "pkcs1", "sec1"] as const;

/** Converts one certificate or private key from DER to PEM. Returns undefined for anything else. */
export function pemOfDer(bytes: Buffer): string | undefined {
  if (!isOneSequence(bytes)) {
    return undefined;
  }
  const conversions = [
    () => new X509Certificate(bytes),
    ...KEY_TYPES.map(
      (type) => () => createPrivateKey({ key: bytes, format: "der", type }).export({ type: "pkcs8", format: "pem" }),
    ),
  ];
  for (const convert of conversions) {
    try {
      return convert().toString();
    } catch {
      // DER does not name its type, so the next one is tried.
    }
  }
  return undefined;
}

/** OpenSSL would ignore whatever follows the first value, such as a second certificate. */
function isOneSequence(bytes: Buffer): boolean {
  const [tag, length = 0] = bytes;
  // From 0x80 on, the byte is the size of the length that follows.
  const size = Math.max(length - 0x80, 0);
  const contentBytes = size === 0 ? length : parseInt(bytes.toString("hex", 2, 2 + size), 16);
  return tag === SEQUENCE && bytes.length === 2 + size + contentBytes;
}
