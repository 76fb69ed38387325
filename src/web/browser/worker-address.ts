// Builds worker URLs. Our Content-Security-Policy requires them to come from one named Trusted Types policy.
interface Policy {
  createScriptURL(url: string): string;
}

const shared: Window & {
  readonly trustedTypes?: { createPolicy(name: string, rules: Policy): Policy };
  /** Kept on `window`: the policy can be created only once, and each script bundles its own copy of this file. */
  workerPolicy?: Policy | undefined;
} = window;

/** @param from the URL that the worker's file name is resolved against; defaults to this script's URL */
export function workerAddress(name: string, from: string = import.meta.url): string {
  shared.workerPolicy ??= shared.trustedTypes?.createPolicy('biolithic', { createScriptURL: (url) => url });
  const address = new URL(`${name}.worker.js`, from).href;
  return shared.workerPolicy?.createScriptURL(address) ?? address;
}
