// What the engine starts from: the checked options, and what only the command line and tests pass.
import type { Logger } from '#engine/http/opening';
import type { DescribedFile } from '#engine/runtime/views';
import type { ExampleCast } from '#http';
import type { Clock } from '#kernel';
import type { Config } from '../config.ts';
import type { Stores } from '../stores.ts';

export abstract class Settings {
  abstract readonly config: Config;
  abstract readonly logger: Logger;
  /** Whether events go to Nest's `EventBus`. */
  abstract readonly publishesEvents: boolean;
  /** Defaults to the configured clock. */
  abstract readonly clock?: Clock | undefined;
  /** The people that visitors can sign in as, if this is the example. */
  abstract readonly example?: ExampleCast | undefined;
  abstract readonly projections?: readonly DescribedFile[];
  abstract readonly onOpened?: (stores: Stores) => void;
}
