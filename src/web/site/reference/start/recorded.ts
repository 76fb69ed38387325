// What "Start here" quotes. `BIOLITHIC_TEST_RECORD=yes npm test -- cli/tours` records it anew.
import { readFileSync } from 'node:fs';

interface Recorded {
  /** What each step printed in a new community, by the step's id. */
  readonly responses: Readonly<Record<string, string>>;
  /** The text of test/client/first.ts. */
  readonly program: string;
  /** The text of examples/helpers.sh, which the image does not have. */
  readonly helpers: string;
}

export const readRecorded = (): Recorded =>
  JSON.parse(readFileSync(new URL('./recorded.json', import.meta.url), 'utf8'));
