// The internal command that records who has read confidential information. No route accepts it.
import type { DisclosedMatter } from './disclosure.ts';

export class RecordDisclosure {
  readonly reader!: string;
  readonly matter!: DisclosedMatter;
  /** Ids of the people that the information is about. Empty if it concerns everybody. */
  readonly persons!: readonly string[];
}
