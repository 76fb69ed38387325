// Handlers for commands on votes held on paper.
import {
  admissionsOf,
  communityView,
  evidenceDecider,
  evidenceStream,
  isLinked,
  membership,
  memberStream,
  officeDecider,
  officeStream,
  person,
  personStream,
} from '#community';
import { handles, type CommandBinding, type Load } from '#runtime';
import { ballotDecider, ballotStream } from '../voting/ballot.ts';
import { hasVote } from '../voting/on-roll.ts';
import { proposalFold, proposalStream, type Proposal } from '../proposals/proposal.ts';
import { loadRepresentatives } from '../proposals/representatives.ts';
import { BALLOTS_KEY, choiceRevealerFor } from '../privacy/secrecy.ts';
import { choiceConcealerFor } from '../privacy/concealing.ts';
import { voteKey } from '../proposals/ballots.rows.ts';
import { canvassDecider } from './canvass.ts';
import { CastProvisionalBallot, FindOnClaim } from './claim.commands.ts';
import { countClaims, countMarkedVoters } from './counts-at-close.ts';
import { claims, claimsStream, claimOutcomeOf, claimDecider, countSettledClaims } from './claim.ts';
import { paperMarkFold, stationMarkedAt, paperMarkDecider } from './marking.ts';
import { hasPaperDiscrepancy } from './papers.ts';
import { CloseCanvass, CorrectBatch, EnterBatch, MarkVoter, OpenStation, StrikeMark } from './polling.commands.ts';
import { officersOf, polling, pollingDecider } from './polling.ts';
import { pollingStream } from './polling.events.ts';
import { provisionalBallotDecider, provisionalBallotFold } from './provisional.ts';
import type { PaperDifference } from '../voting/certificate.ts';

/** Whether a person was on a vote's roll when it was fixed. */
async function wasOnRollAtFreeze(voted: Proposal, person: string, load: Load): Promise<boolean> {
  if (voted.status === 'absent' || !voted.frozen) return false;
  const { frozen } = voted;
  return load.closedSet(communityView, frozen.at.position, (tables) =>
    hasVote(frozen, person, { admissions: admissionsOf(tables, person) }),
  );
}

/**
 * Whether a person is on the roll and has not given up their vote. People imported from the register (even if struck
 * off since) have no admission on their own stream, so the view is used for them.
 */
export async function isStillOnRoll(voted: Proposal, person: string, load: Load): Promise<boolean> {
  const standing = load(membership, memberStream(person));
  if (!standing.admissions) return wasOnRollAtFreeze(voted, person, load);
  return voted.status !== 'absent' && voted.frozen !== undefined && hasVote(voted.frozen, person, standing);
}

export const pollingBindings: readonly CommandBinding[] = [
  handles(pollingDecider, [OpenStation, EnterBatch, CorrectBatch], {
    stream: (command) => pollingStream(command.proposal),
    context: async (command, load, { actor, now }, state) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      const named = command instanceof OpenStation ? [...command.officers, ...officersOf(state, command.station)] : [];
      return {
        proposal: of,
        representatives: command instanceof OpenStation ? loadRepresentatives(of, load, now) : [],
        membership: load(membership, memberStream(actor)),
        stewards: command instanceof OpenStation ? load(officeDecider, officeStream('steward')).length : 0,
        officers: Object.fromEntries(named.map((one) => [one, load(membership, memberStream(one))])),
        marked: command instanceof EnterBatch ? await countMarkedVoters(of, command.station, load) : 0,
        isScanFiled:
          command instanceof EnterBatch && load(evidenceDecider, evidenceStream(command.scan)).status === 'filed',
      };
    },
  }),
  handles(paperMarkDecider, [MarkVoter, StrikeMark], {
    stream: (command) => ballotStream(command.proposal, command.voter),
    context: async (command, load, { actor }) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      return {
        proposal: of,
        polling: load(polling, pollingStream(command.proposal)),
        officer: load(membership, memberStream(actor)),
        ballot: load(ballotDecider, ballotStream(command.proposal, command.voter)),
        isOnRoll: await isStillOnRoll(of, command.voter, load),
        isLinked: isLinked(load(person, personStream(command.voter))),
      };
    },
  }),
  handles(provisionalBallotDecider, [CastProvisionalBallot], {
    stream: (command, { actor }) => ballotStream(command.proposal, actor),
    context: async (command, load, { actor, commandId }) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      const stream = ballotStream(command.proposal, actor);
      const context = {
        proposal: of,
        isOnRoll: await wasOnRollAtFreeze(of, actor, load),
        ballot: load(ballotDecider, stream),
      };
      if (of.status === 'absent') return { ...context, conceal: String };
      const finding = claimOutcomeOf(load(claims, claimsStream(command.proposal)), of.round, actor);
      // Once the claim is upheld, the ballot is stored like any other in this vote.
      const isReadable = finding === 'upheld' && of.frozen?.privacy === undefined;
      return {
        ...context,
        finding,
        votedAt: stationMarkedAt(load(paperMarkFold, stream), of.round),
        conceal: isReadable ? String : choiceConcealerFor(of, load, commandId),
      };
    },
  }),
  handles(claimDecider, [FindOnClaim], {
    stream: (command) => claimsStream(command.proposal),
    context: (command, load, { actor, now }) => {
      const of = load(proposalFold, proposalStream(command.proposal));
      // In a secret vote, the ballot stays concealed until the count.
      const isReadable = of.status !== 'absent' && of.frozen?.privacy === undefined;
      return {
        proposal: of,
        representatives: loadRepresentatives(of, load, now),
        membership: load(membership, memberStream(actor)),
        provisional: load(provisionalBallotFold, ballotStream(command.proposal, command.voter)),
        reveal: isReadable ? choiceRevealerFor(load.key(BALLOTS_KEY), voteKey(of.proposal, of.round)) : String,
      };
    },
  }),
  handles(canvassDecider, [CloseCanvass], {
    stream: (command) => proposalStream(command.proposal),
    context: async (command, load, { actor, now }, state) => {
      const stations = load(polling, pollingStream(command.proposal));
      const differences: PaperDifference[] = [];
      if (state.status === 'canvass') {
        for (const [station, { papers, drawn }] of Object.entries(stations.stations)) {
          const found = { station, marked: await countMarkedVoters(state, station, load), papers, drawn };
          if (hasPaperDiscrepancy(found)) differences.push(found);
        }
      }
      return {
        polling: stations,
        differences,
        membership: load(membership, memberStream(actor)),
        representatives: loadRepresentatives(state, load, now),
        undecided:
          state.status === 'canvass'
            ? (await countClaims(state, load)) -
              countSettledClaims(load(claims, claimsStream(command.proposal)), state.round)
            : 0,
      };
    },
  }),
];
