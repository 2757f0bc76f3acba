// Node silently skips what it cannot parse in a PEM file, so each block is found and checked here.
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { type TextFile, unusable } from "./files.js";

interface Block {
  label: string;
  body: string;
}

const BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----/gs;
const COMMENT = /^[ \t]*#.*/gm;
const MARKER = /--(BEGIN|END) /g;

/** Returns each certificate in the form that OpenSSL writes. */
export function certificatesOf(file: TextFile): [string, ...string[]] {
  const blocks = blocksOf(file).filter(({ label }) => /^(X509 |TRUSTED )?CERTIFICATE$/.test(label));
  const [first, ...others] = blocks.map(format).map((certificate, index) => {
    try {
      new X509Certificate(certificate);
    } catch {
      throw unusable(file, `has a damaged certificate, number ${index + 1}`);
    }
    return certificate;
  });
  if (first === undefined) {
    throw unusable(file, "has no certificate in PEM or DER form");
  }
  return [first, ...others];
}

export function privateKeyOf(file: TextFile): KeyObject {
  const block = blocksOf(file).find(({ label }) => label.endsWith("PRIVATE KEY"));
  if (!block) {
    throw unusable(file, "has no private key in PEM or DER form; set the URL parameter key to a file that has one");
  }
  if (block.label.startsWith("ENCRYPTED") || block.body.includes("Proc-Type:")) {
    throw unusable(file, "has an encrypted key; remove the passphrase with openssl pkey");
  }
  try {
    return createPrivateKey(format(block));
  } catch {
    throw unusable(file, "has a private key that is damaged, or is not PKCS#8, PKCS#1 or SEC1");
  }
}

function blocksOf(file: TextFile): Block[] {
  if (file.text.includes("\0")) {
    throw unusable(file, "is not PEM in UTF-8 or a single value in DER; if it is in UTF-16, save it as UTF-8");
  }
  const text = file.text.replace(COMMENT, "");
  const blocks = Array.from(text.matchAll(BLOCK), ([, label = "", body = ""]) => ({ label, body }));
  if ((text.match(MARKER)?.length ?? 0) !== 2 * blocks.length) {
    throw unusable(file, "has a PEM block without its BEGIN or END line");
  }
  return blocks;
}

/** Environment variables and JSON turn line breaks into spaces or escapes. */
function format({ label, body }: Block): string {
  const lines = body.replace(/\s|\\[nr]/g, "").replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN ${label}-----\n${lines}-----END ${label}-----\n`;
}
