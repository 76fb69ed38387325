// The pages' security policy lets workers start only from addresses that one named policy vouches for.
interface Policy {
  createScriptURL(url: string): string;
}

const shared = window as {
  readonly trustedTypes?: { createPolicy(name: string, rules: Policy): Policy };
  /** The policy cannot be created twice, and each of a page's scripts has its own copy of this file. */
  workerPolicy?: Policy | undefined;
};

/** @param from the address of a file in the same directory; by default, among this build's assets */
export function workerAddress(name: string, from: string = import.meta.url): string {
  shared.workerPolicy ??= shared.trustedTypes?.createPolicy('biolithic', { createScriptURL: (url) => url });
  const address = new URL(`${name}.worker.js`, from).href;
  return shared.workerPolicy?.createScriptURL(address) ?? address;
}
