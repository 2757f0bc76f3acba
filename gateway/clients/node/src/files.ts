import { closeSync, openSync, readSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { pemOfDer } from "./der.js";

/** A file that the URL names, as it was last read. */
export interface TextFile {
  parameter: string;
  path: string;
  bytesMax: number;
  /** Any other file, such as a pipe, is read only once. */
  isRegular: boolean;
  /** It has no byte order marks, and its lines end with a line feed. DER is converted to PEM. */
  text: string;
}

export function readFile(parameter: string, name: string, bytesMax: number): TextFile {
  const path = resolve(name);
  const status = statSync(path);
  if (status.isDirectory()) {
    throw unusable({ parameter, path }, "is a directory");
  }
  const bytes = readUpTo(path, bytesMax + 1);
  if (bytes.length > bytesMax) {
    throw unusable({ parameter, path }, `has more than ${bytesMax} bytes`);
  }
  const text = (pemOfDer(bytes) ?? bytes.toString()).replace(/\r\n?/g, "\n").replace(/^\uFEFF/gm, "");
  return { parameter, path, bytesMax, isRegular: status.isFile(), text };
}

export function readAgain(file: TextFile): TextFile {
  if (!file.isRegular) {
    return file;
  }
  // Opening a pipe could block for ever.
  if (!statSync(file.path).isFile()) {
    throw unusable(file, "is no longer a regular file");
  }
  return readFile(file.parameter, file.path, file.bytesMax);
}

export function unusable(file: Pick<TextFile, "parameter" | "path">, problem: string): TypeError {
  return new TypeError(`The ${file.parameter} file ${problem}: file=${file.path}`);
}

function readUpTo(path: string, limit: number): Buffer {
  const bytes = Buffer.allocUnsafe(limit);
  const descriptor = openSync(path, "r");
  try {
    let length = 0;
    let count;
    do {
      count = readSync(descriptor, bytes, length, limit - length, null);
      length += count;
    } while (count > 0 && length < limit);
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}
