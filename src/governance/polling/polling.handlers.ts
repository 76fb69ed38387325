// Handlers for commands on votes held on paper.
import {
  admissionsOf,
  communityView,
  evidence,
  evidenceStream,
  isLinked,
  membership,
  memberStream,
  office,
  officeStream,
  person,
  personStream,
} from '#community';
import { handles, type CommandBinding, type Load } from '#runtime';
import { ballot, ballotStream } from '../voting/ballot.ts';
import { hasVote } from '../voting/on-roll.ts';
import { proposal, proposalStream, type Proposal } from '../proposals/proposal.ts';
import { representativesIn } from '../proposals/representatives.ts';
import { BALLOTS_KEY, revealing } from '../privacy/secrecy.ts';
import { concealedIn } from '../privacy/concealing.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { canvassing } from './canvass.ts';
import { CastProvisionalBallot, FindOnClaim } from './claim.commands.ts';
import { claimsOn, markedAt } from './on-record.ts';
import { claims, claimsStream, findingOn, judgingClaims, settledIn } from './claim.ts';
import { mark, markedIn, marking } from './marking.ts';
import { differs } from './papers.ts';
import { CloseCanvass, CorrectBatch, EnterBatch, MarkVoter, OpenStation, StrikeMark } from './polling.commands.ts';
import { officersOf, polling, pollingOnPaper } from './polling.ts';
import { pollingStream } from './polling.events.ts';
import { claiming, provisional } from './provisional.ts';
import type { PaperDifference } from '../voting/certificate.ts';

/** Whether a person was on a vote's roll when it was fixed. */
async function wasOnItsRoll(voted: Proposal, person: string, load: Load): Promise<boolean> {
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
export async function isOnItsRoll(voted: Proposal, person: string, load: Load): Promise<boolean> {
  const standing = load(membership, memberStream(person));
  if (!standing.admissions) return wasOnItsRoll(voted, person, load);
  return voted.status !== 'absent' && voted.frozen !== undefined && hasVote(voted.frozen, person, standing);
}

export const pollingBindings: readonly CommandBinding[] = [
  handles(pollingOnPaper, [OpenStation, EnterBatch, CorrectBatch], {
    stream: (command) => pollingStream(command.proposal),
    context: async (command, load, { actor, now }, state) => {
      const of = load(proposal, proposalStream(command.proposal));
      const named = command instanceof OpenStation ? [...command.officers, ...officersOf(state, command.station)] : [];
      return {
        proposal: of,
        representatives: command instanceof OpenStation ? representativesIn(of, load, now) : [],
        membership: load(membership, memberStream(actor)),
        stewards: command instanceof OpenStation ? load(office, officeStream('steward')).length : 0,
        officers: Object.fromEntries(named.map((one) => [one, load(membership, memberStream(one))])),
        marked: command instanceof EnterBatch ? await markedAt(of, command.station, load) : 0,
        isScanFiled: command instanceof EnterBatch && load(evidence, evidenceStream(command.scan)).status === 'filed',
      };
    },
  }),
  handles(marking, [MarkVoter, StrikeMark], {
    stream: (command) => ballotStream(command.proposal, command.voter),
    context: async (command, load, { actor }) => {
      const of = load(proposal, proposalStream(command.proposal));
      return {
        proposal: of,
        polling: load(polling, pollingStream(command.proposal)),
        officer: load(membership, memberStream(actor)),
        ballot: load(ballot, ballotStream(command.proposal, command.voter)),
        isOnRoll: await isOnItsRoll(of, command.voter, load),
        isLinked: isLinked(load(person, personStream(command.voter))),
      };
    },
  }),
  handles(claiming, [CastProvisionalBallot], {
    stream: (command, { actor }) => ballotStream(command.proposal, actor),
    context: async (command, load, { actor, commandId }) => {
      const of = load(proposal, proposalStream(command.proposal));
      const stream = ballotStream(command.proposal, actor);
      const context = { proposal: of, isOnRoll: await wasOnItsRoll(of, actor, load), ballot: load(ballot, stream) };
      if (of.status === 'absent') return { ...context, conceal: String };
      const finding = findingOn(load(claims, claimsStream(command.proposal)), of.round, actor);
      // Once the claim is upheld, the ballot is stored like any other in this vote.
      const isReadable = finding === 'upheld' && of.frozen?.privacy === undefined;
      return {
        ...context,
        finding,
        votedAt: markedIn(load(mark, stream), of.round),
        conceal: isReadable ? String : concealedIn(of, load, commandId),
      };
    },
  }),
  handles(judgingClaims, [FindOnClaim], {
    stream: (command) => claimsStream(command.proposal),
    context: (command, load, { actor, now }) => {
      const of = load(proposal, proposalStream(command.proposal));
      // In a secret vote, the ballot stays concealed until the count.
      const isReadable = of.status !== 'absent' && of.frozen?.privacy === undefined;
      return {
        proposal: of,
        representatives: representativesIn(of, load, now),
        membership: load(membership, memberStream(actor)),
        provisional: load(provisional, ballotStream(command.proposal, command.voter)),
        reveal: isReadable ? revealing(load.key(BALLOTS_KEY), voteKey(of.proposal, of.round)) : String,
      };
    },
  }),
  handles(canvassing, [CloseCanvass], {
    stream: (command) => proposalStream(command.proposal),
    context: async (command, load, { actor, now }, state) => {
      const stations = load(polling, pollingStream(command.proposal));
      const differences: PaperDifference[] = [];
      if (state.status === 'canvass') {
        for (const [station, { papers, drawn }] of Object.entries(stations.stations)) {
          const found = { station, marked: await markedAt(state, station, load), papers, drawn };
          if (differs(found)) differences.push(found);
        }
      }
      return {
        polling: stations,
        differences,
        membership: load(membership, memberStream(actor)),
        representatives: representativesIn(state, load, now),
        undecided:
          state.status === 'canvass'
            ? (await claimsOn(state, load)) - settledIn(load(claims, claimsStream(command.proposal)), state.round)
            : 0,
      };
    },
  }),
];
