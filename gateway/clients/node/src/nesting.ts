// Finds acquires that would wait for ever, because their caller is the job of that lock.
import { AsyncLocalStorage } from "node:async_hooks";
import type { HeldLock } from "./held.js";

const enclosing = new AsyncLocalStorage<HeldLock[]>();

/** Returns the locks of the running jobs from which the current call stems. */
export function enclosingLocks(): HeldLock[] {
  return enclosing.getStore()?.filter((held) => held.isKept) ?? [];
}

export function runInside<T>(locks: HeldLock[], job: () => T): T {
  return enclosing.run([...enclosingLocks(), ...locks], job);
}
