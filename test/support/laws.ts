// What holds in every history of votes, whoever made it: checked on the events alone, by plain arithmetic of its own.
import { expect } from '@jest/globals';
import { nextStatesFor } from '#governance/proposal-state/machine.ts';
import { proposalEvents, type ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, proposalStream, type Proposal } from '#governance/proposal-state/proposal.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import type { Recorded } from '#kernel';

const isOfProposal = (event: Recorded): event is Recorded<ProposalEvent> => Object.hasOwn(proposalEvents, event.type);
const isBallot = (event: Recorded): event is Recorded<BallotEvent> =>
  event.type === 'BallotCast' || event.type === 'BallotWithdrawn';

/** Whether the event gives people time that an outage took. */
export const isAnew = ({ type, data }: Recorded): boolean =>
  type === 'CanvassExtended' || type === 'RulingExtended' || Object.hasOwn(data as object, 'again');

/** Each of them once for a dispute. */
const OF_DISPUTE = ['ArbitersDrawn', 'DisputeRuled', 'DisputeLapsed', 'VoteRecounted'];
/** Enactment, whatever was enacted: one of these for a proposal, at most. */
const ENACTING = [
  'ProtocolEnacted',
  'ProtocolRepealed',
  'RulesChanged',
  'CharterTextChanged',
  'ResolutionAdopted',
  'MeasureOrdered',
];

/**
 * - Every event of a proposal is a move that the machine has from where the proposal is: so there is no second close, certificate, veto or enactment.
 * - No guardian's veto counts twice, no dispute is ruled on or recounted twice, and nothing is enacted twice.
 * - No outage is made up twice.
 * - A certificate has the ballots that were on record at its close, one a voter: whatever was acknowledged before.
 */
export function expectLawful(history: readonly Recorded[]): void {
  const states = new Map<string, Proposal>();
  const boxes = new Map<string, Map<string, string>>();
  const closed = new Map<string, ReadonlyMap<string, string>>();
  const once = new Set<string>();
  const first = (what: string): void => {
    expect([what, once.has(what)]).toEqual([what, false]);
    once.add(what);
  };
  for (const event of history) {
    if (isBallot(event)) {
      const { proposal: id, round, voter, choice } = event.data;
      const box = boxes.get(`${id} ${round}`) ?? new Map<string, string>();
      boxes.set(`${id} ${round}`, box);
      if (event.type === 'BallotCast') box.set(voter, choice);
      else box.delete(voter);
      expect(states.get(proposalStream(id))).toMatchObject({
        round,
        status: expect.stringMatching(/^(voting|override-voting)$/),
      });
    } else if (isOfProposal(event)) {
      const before = states.get(event.stream) ?? proposalFold.initial;
      const moves = nextStatesFor(before.status, event.type);
      expect({ ...event, from: before.status, moves: moves.length > 0 }).toMatchObject({ moves: true });
      const state = proposalFold.evolve(before, event);
      states.set(event.stream, state);
      const id = event.data.proposal;
      const round = state.status === 'absent' ? 0 : state.round;
      if (isAnew(event)) first(`${event.type} anew of ${id}, round ${round}, at ${event.time}`);
      if (event.type === 'VetoCast') first(`veto on ${id}, round ${round}, by ${event.data.guardian}`);
      if (event.type === 'PollsClosed') closed.set(id, new Map(boxes.get(`${id} ${round}`)));
      if (event.type === 'ProposalCertified') {
        first(`certificate of ${id}, round ${round}`);
        const says = (choice: string): number =>
          [...(closed.get(id)?.values() ?? [])].filter((one) => one === choice).length;
        const counts = { yes: says('yes'), no: says('no'), abstain: says('abstain') };
        expect(event.data).toMatchObject('unopened' in event.data ? { unopened: closed.get(id)?.size } : counts);
      }
    } else if (OF_DISPUTE.includes(event.type)) {
      first(`${event.type} of ${(event.data as { readonly dispute: string }).dispute}`);
    } else if (ENACTING.includes(event.type)) {
      const { proposal: id } = event.data as { readonly proposal?: string };
      if (id !== undefined) first(`enactment of ${id}`);
    }
  }
}
