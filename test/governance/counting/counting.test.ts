// The tally is the same from the log and from the view, as of any position and in any order of voters.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { ballotCountInquiry } from '#governance/counting/counting.ts';
import type { Choice } from '#governance/proposal-state/choice.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { ballotStream, type BallotEvent } from '#governance/voting/ballot.events.ts';
import { toTally } from '#governance/voting/ballots.rows.ts';
import { catalogue } from '#registry.ts';
import { toRecordedEvent, readLogAsOf } from '#runtime';
import { logOf } from '../../support/log-of.ts';
import { RememberedView } from '../../support/memory-tables.ts';
import { cast, frozen, inDeliberation, opened, P, sealed, withdrawn } from '../village.ts';

type Deed = readonly [voter: string, says: Choice | 'nothing'];
const deed = fc.tuple(
  fc.constantFrom('ada', 'bo', 'cato', 'dora', 'emil'),
  fc.constantFrom<Deed[1]>('yes', 'no', 'abstain', 'nothing'),
);

/** The events of a vote with these ballots, each with its stream. */
const told = (deeds: readonly Deed[]): readonly (readonly [string, ProposalEvent | BallotEvent])[] => [
  ...[...inDeliberation, frozen(), sealed(), opened].map((event) => [proposalStream(P), event] as const),
  ...deeds.map(
    ([voter, says]) =>
      [ballotStream(P, voter), says === 'nothing' ? withdrawn(voter, 'yes') : cast(voter, says)] as const,
  ),
];

const plainly = (deeds: readonly Deed[]) => {
  const counts = { yes: 0, no: 0, abstain: 0 };
  for (const says of new Map(deeds).values()) if (says !== 'nothing') counts[says] += 1;
  return counts;
};

test('the tally as of any position matches the ballots up to there, from the log and from the view', async () => {
  await fc.assert(
    fc.property(fc.array(deed, { maxLength: 20 }), async (deeds) => {
      const log = await logOf(...told(deeds));
      const begun = log.head().position - deeds.length;
      const view = new RememberedView(
        protocolStatusView,
        log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []),
      );
      for (let n = 0; n <= deeds.length; n += 1) {
        const counts = plainly(deeds.slice(0, n));
        expect(ballotCountInquiry.answer(readLogAsOf(log, catalogue, begun + n), { proposal: P })).toMatchObject(
          counts,
        );
        expect(toTally(view.at(begun + n).tally.get(P))).toMatchObject(counts);
      }
      await log.shutdown();
    }),
    { numRuns: 60 },
  );
});

test('the tally does not depend on the order of voters, as long as each voter’s own ballots keep their order', async () => {
  await fc.assert(
    fc.property(
      fc.array(deed, { maxLength: 20 }),
      fc.iterator(fc.nat(4), { minLength: Infinity }),
      async (deeds, turns) => {
        const left = [...Map.groupBy(deeds, ([voter]) => voter).values()];
        const mixed: Deed[] = [];
        for (const turn of turns) {
          if (mixed.length === deeds.length) break;
          mixed.push(...(left[turn % left.length]?.splice(0, 1) ?? []));
        }
        const logs = await Promise.all([deeds, mixed].map((each) => logOf(...told(each))));
        const [one, other] = logs.map((log) =>
          ballotCountInquiry.answer(readLogAsOf(log, catalogue, log.head().position), { proposal: P }),
        );
        expect(other).toEqual(one);
        for (const log of logs) await log.shutdown();
      },
    ),
    { numRuns: 60 },
  );
});
