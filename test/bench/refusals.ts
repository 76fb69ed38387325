// A history of refused requests, for the benchmark of the defence page.
import { partyStream, type PartyEvent } from '#community';
import { attemptStream, type AttemptEvent } from '#custody';
import { idOf, memberOf, type Chapter } from './history.ts';

const PARTIES = 20;
const MATERIALS = 10;

const partyOf = (n: number): string => idOf('party', n % PARTIES);

/** Outside parties in affiliated pairs. */
function* parties(): Generator<Chapter> {
  for (let n = 0; n < PARTIES; n += 1) {
    const party = partyOf(n);
    const events: PartyEvent[] = [{ type: 'PartyRegistered', data: { party, kind: 'external', name: `Party ${n}` } }];
    if (n % 2 === 1) events.push({ type: 'AffiliateDeclared', data: { party, affiliate: partyOf(n - 1) } });
    yield { stream: partyStream(party), before: 0, actor: memberOf(0), events };
  }
}

/** Every party is refused every material in turn, so both logs give a page of the same length. */
export function* refusals(count: number): Generator<Chapter> {
  yield* parties();
  const actor = idOf('representative', 0);
  for (let n = 0; n < count; n += 1) {
    const attempt = idOf('refusal', n);
    const event: AttemptEvent = {
      type: 'SiphonAttempted',
      data: {
        attempt,
        actor,
        kind: 'automatic',
        act: 'request',
        party: partyOf(n),
        material: `material-${Math.floor(n / PARTIES) % MATERIALS}`,
        quantity: { amount: '100', unit: 'KGM' },
        clauses: [{ protocol: 'water', clause: 'untouchable', words: 'What is ours stays here.' }],
        charterRevision: 4,
      },
    };
    yield { stream: attemptStream(attempt), before: 0, actor, events: [event] };
  }
}
