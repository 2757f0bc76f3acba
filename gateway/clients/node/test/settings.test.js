// URLs and files as users write them.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import dns from "node:dns";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { connect, Gate } from "../dist/index.js";
import { parse } from "../dist/url.js";
import { startProxy } from "./fake-proxy.js";

const directory = mkdtempSync(join(tmpdir(), "fencegate-node-"));
after(() => rmSync(directory, { recursive: true }));
let files = 0;

function fileOf(content) {
  const path = join(directory, String(files++));
  writeFileSync(path, content);
  return path;
}

function newIdentity(name) {
  const [cert, key] = [fileOf(""), fileOf("")];
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -addext`;
  const names = "subjectAltName=IP:127.0.0.1,DNS:shop_locks,DNS:locks.test";
  execFileSync("openssl", [...request.split(" "), names, "-out", cert, "-keyout", key], { stdio: "pipe" });
  return { cert: readFileSync(cert, "utf8"), key: readFileSync(key, "utf8") };
}

const [ours, other] = ["ours", "other"].map(newIdentity);
const mutualTls = { ...ours, ca: ours.cert, requestCert: true };

const ENCODINGS = [
  (text) => text,
  (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`,
  (text) => text.replaceAll("\n", "\r"),
];

test("durations have the grammar of the CLI", () => {
  const ttlOf = (text) => parse(`fencegate+tcp://a?ttl=${text}`).ttlMs;
  const valid = {
    "1h30m": 5_400_000,
    "1h%2030m": 5_400_000,
    "1.1s": 1100,
    "30S": 30_000,
    "10min": 600_000,
    "1m50ms": 60_050,
    "1d": 86_400_000,
    PT1M30S: 90_000,
    "PT0.25S": 250,
  };
  assert.deepEqual(Object.keys(valid).map(ttlOf), Object.values(valid));
  for (const text of ["30", "30m1h", "1s1s", "1.000s", "100.5ms", "-1s", "1,5s", "25h", "49ms", "PT", "P1DT"]) {
    assert.throws(() => ttlOf(text), /ttl must be a duration like/, text);
  }
});

test("a login file may have any usual encoding and mode, and any secret that the servers take", () => {
  const secret = " a:b\u00A0c\u200D\uE000";
  for (const encode of ENCODINGS) {
    const { credentials } = parse(`fencegate+tcp://a?credentials=${fileOf(encode(`# Comment\n\nalice:${secret}\n`))}`);
    assert.deepEqual([credentials.name, credentials.secret], ["alice", secret]);
  }
});

test("a file in UTF-16 is refused with the cause", () => {
  const utf16 = (text) => Buffer.from(`\uFEFF${text}`, "utf16le");
  for (const query of [
    `credentials=${fileOf(utf16("alice:secret"))}`,
    `ca=${fileOf(utf16(ours.cert).swap16())}`,
    `ca=${fileOf(Buffer.concat([Buffer.from(other.cert), utf16(ours.cert)]))}`,
  ]) {
    assert.throws(() => new Gate(`fencegate+tls://a?${query}`), /UTF-8.* UTF-16/);
  }
});

test("joined PEM files lose no block", async (context) => {
  const { host } = await startProxy(context, { tls: mutualTls });
  const layouts = [" ", "\\n", "\n  "].map((lineBreak) => (text) => text.replaceAll("\n", lineBreak));
  for (const encode of [...ENCODINGS, ...layouts]) {
    const ca = fileOf(encode(other.cert.trim() + ours.cert));
    const cert = fileOf(encode(`Bag Attributes\n${ours.key.trim()}${ours.cert}`));
    await assert.doesNotReject(async () => (await connect(`fencegate+tls://${host}?ca=${ca}&cert=${cert}`)).close());
  }
});

test("a DER file may hold one certificate or key", async (context) => {
  const { host } = await startProxy(context, { tls: mutualTls });
  const { raw } = new X509Certificate(ours.cert);
  for (const type of ["pkcs8", "sec1"]) {
    const key = fileOf(createPrivateKey(ours.key).export({ type, format: "der" }));
    await (await connect(`fencegate+tls://${host}?ca=${fileOf(raw)}&cert=${fileOf(raw)}&key=${key}`)).close();
  }
  assert.throws(() => new Gate(`fencegate+tls://a?ca=${fileOf(Buffer.concat([raw, raw]))}`), /a single value in DER/);
});

test("an unusable PEM file is refused with the cause", () => {
  const cert = `cert=${fileOf(ours.cert)}`;
  for (const [query, message] of [
    [`ca=${fileOf(other.cert.slice(0, 200) + ours.cert)}`, /ca file has a PEM block without its BEGIN or END/],
    [`ca=${fileOf(ours.cert + other.cert.replace("MII", "AAA"))}`, /damaged certificate, number 2/],
    [`ca=${fileOf(ours.key)}`, /has no certificate/],
    [`ca=${directory}`, /is a directory/],
    [cert, /cert file has no private key/],
    [`key=${fileOf(ours.key)}`, /key needs the parameter cert/],
    [`${cert}&key=${fileOf(other.key)}`, /does not belong to the first certificate/],
    [`${cert}&key=${fileOf(ours.key.replaceAll("PRIVATE", "ENCRYPTED PRIVATE"))}`, /encrypted key/],
  ]) {
    assert.throws(() => new Gate(`fencegate+tls://a?${query}`), message);
  }
});

test("a new connection reads a regular file again, but not a pipe", async (context) => {
  const { host } = await startProxy(context, { tls: mutualTls });
  const [ca, pipe] = [fileOf(other.cert), join(directory, "pipe")];
  execFileSync("mkfifo", [pipe]);
  execFile("cp", [fileOf(ours.cert + ours.key), pipe], { timeout: 30_000 });
  const gate = new Gate(`fencegate+tls://${host}?ca=${ca}&cert=${pipe}&key=${pipe}`);
  writeFileSync(ca, ours.cert);
  assert.equal(await gate.withLock("a", (held) => held.write("x")), 0);
  await gate.close();
});

test("a host name may have an underscore or a final dot, and is still verified", async (context) => {
  const { lookup } = dns;
  context.mock.method(dns, "lookup", (_, ...rest) => lookup("127.0.0.1", ...rest));
  const { port, sockets } = await startProxy(context, { tls: ours });
  const urlOf = (name) => `fencegate+tls://${name}:${port}?ca=${fileOf(ours.cert)}`;
  for (const [name, servername] of Object.entries({ Shop_Locks: false, "locks.test.": "locks.test" })) {
    const gate = await connect(urlOf(name));
    assert.equal([...sockets].at(-1).servername, servername);
    await gate.close();
  }
  dns.lookup.mock.resetCalls();
  const refusal = /^UnreachableError: UNREACHABLE The proxy's certificate is not accepted.*does not match/;
  await assert.rejects(connect(urlOf("other_locks")), refusal);
  assert.equal(dns.lookup.mock.callCount(), 1);
});
