// A tour calls every route of one feature with success, and causes each of its events. `tours.test.ts` checks what comes back.
import type { Somebody } from '../support/person.ts';
import type { SimulatedService } from '../support/simulated-service.ts';
import type { TownWithYard } from '../support/town-builders.ts';
import type { TownWithCast } from '../support/town-with-cast.ts';
import type { TestTown } from '../support/town.ts';
import type { Sight } from './sight.ts';

export interface Tour<Town> {
  /** Who may see each event of the feature. The walk must cause them all. */
  readonly sight: Sight;
  /** Events in `sight` that the walk cannot cause. Each needs an example in `sight.test.ts`. */
  readonly notCaused?: readonly string[];
  /** Events that are not in `sight`, because the feature's own tests check who sees them. */
  readonly checkedElsewhere?: readonly string[];
  walk(town: Town): Promise<void>;
}

/** These tours share one town. Use your own materials and places, and leave the clock alone. */
export type YardTour = Tour<TownWithYard>;

export interface WatchedTown extends TownWithCast {
  /** Marks a text that must never be stored, logged or exported unencrypted. Returns it. */
  personal(text: string): string;
  /** Also checks what this person is shown. From now on, they must not be a member. */
  watches(name: string, outsider: Somebody): Promise<void>;
}

/**
 * These tours may move the clock and hold votes. Most share one town: use your own materials, and leave the cast and
 * the charter's rules as you found them. What each of the cast is shown is checked over HTTP. So if `sight` names a party
 * or person, cause the event once for somebody who would not see it otherwise.
 */
export interface CastTour extends Tour<WatchedTown> {
  /** Gives the tour its own town, with these changes to the charter. */
  readonly rules?: object;
  /** Gives the tour its own town, which it founds itself. */
  found?(service: SimulatedService, rules: object): Promise<TestTown>;
}
