/** Storage can be switched off or full, and pages must work without it. */
export function tryStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch (error) {
    console.info('Nothing is kept once this page is closed.', error);
    return undefined;
  }
}
