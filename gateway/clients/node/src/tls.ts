import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { type ConnectionOptions, createSecureContext, type SecureContext, type SecureContextOptions } from "node:tls";
import { readAgain, type TextFile, unusable } from "./files.js";
import { certificatesOf, privateKeyOf } from "./pem.js";
import { warn } from "./runtime.js";

/** The TLS settings of a gate, which follow their files through the renewal of a certificate. */
export class Tls {
  /** Once a certificate has been accepted, a refused one may be due to a rotation, and counts as an outage. */
  hasTrusted = false;

  #files: TextFile[];
  #context: SecureContext;
  #hasWarned = false;

  constructor(files: TextFile[]) {
    this.#files = files;
    this.#context = contextOf(files);
  }

  /** The last usable content. */
  get files(): TextFile[] {
    return this.#files;
  }

  /** Reads the files, and returns the options for a connection that starts now. Unusable files change nothing. */
  nextOptions(host: string): ConnectionOptions {
    this.#reload();
    // SNI allows no address, underscore or final dot. Without it, Node still checks the certificate against the host.
    const servername = isIP(host) || host.includes("_") ? undefined : host.replace(/\.$/, "");
    return { secureContext: this.#context, servername };
  }

  #reload(): void {
    try {
      const files = this.#files.map(readAgain);
      if (files.some(({ text }, index) => text !== this.#files[index]?.text)) {
        this.#context = contextOf(files);
        this.#files = files;
      }
      this.#hasWarned = false;
    } catch (error) {
      if (!this.#hasWarned) {
        this.#hasWarned = true;
        warn(`The TLS files are unusable, so their last content is kept. ${(error as Error).message}`);
      }
    }
  }
}

function contextOf(files: TextFile[]): SecureContext {
  const [ca, cert, key] = ["ca", "cert", "key"].map((name) => files.find(({ parameter }) => parameter === name));
  if (key && !cert) {
    throw new TypeError("The URL parameter key needs the parameter cert");
  }
  const trust = ca && { ca: certificatesOf(ca), allowPartialTrustChain: true };
  return createSecureContext({ ...trust, ...(cert && identityOf(cert, key ?? cert)) });
}

function identityOf(certificateFile: TextFile, keyFile: TextFile): SecureContextOptions {
  const chain = certificatesOf(certificateFile);
  const key = privateKeyOf(keyFile);
  if (!new X509Certificate(chain[0]).checkPrivateKey(key)) {
    throw unusable(keyFile, `has a key that does not belong to the first certificate of ${certificateFile.path}`);
  }
  return {
    // OpenSSL would skip a TRUSTED CERTIFICATE block in a chain.
    cert: chain.map((certificate) => new X509Certificate(certificate).toString()).join(""),
    key: key.export({ type: "pkcs8", format: "pem" }),
  };
}
