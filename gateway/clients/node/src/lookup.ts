import { lookup } from "node:dns";
import type { LookupFunction } from "node:net";

type Result = Parameters<Parameters<LookupFunction>[2]>;

const running = new Map<string, Promise<Result>>();

/**
 * Resolves a name, or joins the lookup of it that is running. Node runs only two lookups at a time and cannot cancel
 * one, so two for a name that hangs would block those of the other proxies.
 */
export const sharedLookup: LookupFunction = (host, options, callback) => {
  const key = JSON.stringify([host, options]);
  let result = running.get(key);
  if (!result) {
    result = new Promise<Result>((resolve) => {
      lookup(host, options, (...values) => {
        resolve(values);
      });
    }).finally(() => running.delete(key));
    running.set(key, result);
  }
  result.then(
    (values) => {
      callback(...values);
    },
    (error: unknown) => {
      callback(error as Error, []);
    },
  );
};
