// Handlers for commands on votes held on paper, and on the ballots that stewards enter.
import { CommandHandler } from '@nestjs/cqrs';
import {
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
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { choiceConcealerFor } from '../voting/concealing.ts';
import { isPresent, presence, presenceStream } from '../voting/presence.ts';
import { BALLOTS_KEY, choiceRevealerFor } from '../voting/secrecy.ts';
import { voteKey } from '../voting/vote-key.ts';
import { mayVoteOnline } from '../proposal-state/on-roll.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { ballotStream } from '../voting/ballot.events.ts';
import { ballotDecider } from '../voting/ballot.ts';
import type { PaperDifference } from '../proposal-state/certificate.ts';
import { canvassDecider } from './canvass.ts';
import { CastProvisionalBallot, FindOnClaim } from './claim.commands.ts';
import { claimDecider, claimOutcomeOf, claims, claimsStream, countSettledClaims } from './claim.ts';
import { countClaims, countMarkedVoters } from './counts-at-close.ts';
import { enteringDecider } from './entering.ts';
import { paperMarkDecider } from './marking.ts';
import { paperMarkFold, stationMarkedAt } from '../voting/paper-mark.ts';
import { hasPaperDiscrepancy } from './papers.ts';
import {
  CloseCanvass,
  CorrectBatch,
  EnterBallot,
  EnterBatch,
  MarkVoter,
  OpenStation,
  StrikeMark,
} from './paper-votes.commands.ts';
import { loadDowntime } from '../outages/downtime.context.ts';
import { isStillOnRoll, wasOnRollAtFreeze } from './paper-votes.context.ts';
import { pollingStream } from './paper-votes.events.ts';
import { officersOf, polling, pollingDecider } from './paper-votes.ts';
import {
  firstClaimStream,
  hasClaimFold,
  provisionalBallotDecider,
  provisionalBallotFold,
  type Provisional,
} from './provisional.ts';

const pollingStreams: StreamsOf<typeof pollingDecider> = {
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
};

@CommandHandler(OpenStation)
export class OpenStationHandler extends DeciderHandler(pollingDecider, OpenStation, pollingStreams) {}

@CommandHandler(EnterBatch)
export class EnterBatchHandler extends DeciderHandler(pollingDecider, EnterBatch, pollingStreams) {}

@CommandHandler(CorrectBatch)
export class CorrectBatchHandler extends DeciderHandler(pollingDecider, CorrectBatch, pollingStreams) {}

const paperMarkStreams: StreamsOf<typeof paperMarkDecider> = {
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
};

@CommandHandler(MarkVoter)
export class MarkVoterHandler extends DeciderHandler(paperMarkDecider, MarkVoter, paperMarkStreams) {}

@CommandHandler(StrikeMark)
export class StrikeMarkHandler extends DeciderHandler(paperMarkDecider, StrikeMark, paperMarkStreams) {}

@CommandHandler(CastProvisionalBallot)
export class CastProvisionalBallotHandler extends DeciderHandler(provisionalBallotDecider, CastProvisionalBallot, {
  stream: (command, { actor }) => ballotStream(command.proposal, actor),
  context: async (command, load, { actor, commandId }, before: Provisional) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    const stream = ballotStream(command.proposal, actor);
    const context = {
      isFirstClaim: !load(hasClaimFold, firstClaimStream(command.proposal)),
      proposal: of,
      isOnRoll: await wasOnRollAtFreeze(of, actor, load),
      ballot: load(ballotDecider, stream),
      ballotsFixedAt: before && load(person, personStream(actor)).ballotsFixedAt,
    };
    if (of.status === 'absent') return { ...context, conceal: String };
    const finding = claimOutcomeOf(load(claims, claimsStream(command.proposal)), of.round, actor);
    // Once the voter's claim is upheld, a replacement ballot is stored like any other in this vote. In an open vote,
    // that means unencrypted.
    const isReadable = finding === 'upheld' && of.frozen?.privacy === undefined;
    return {
      ...context,
      finding,
      votedAt: stationMarkedAt(load(paperMarkFold, stream), of.round),
      conceal: isReadable ? String : choiceConcealerFor(of, load, commandId),
    };
  },
}) {}

@CommandHandler(FindOnClaim)
export class FindOnClaimHandler extends DeciderHandler(claimDecider, FindOnClaim, {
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
}) {}

@CommandHandler(CloseCanvass)
export class CloseCanvassHandler extends DeciderHandler(canvassDecider, CloseCanvass, {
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
      ...loadDowntime(load, now),
      membership: load(membership, memberStream(actor)),
      representatives: loadRepresentatives(state, load, now),
      undecided:
        state.status === 'canvass'
          ? (await countClaims(state, load)) -
            countSettledClaims(load(claims, claimsStream(command.proposal)), state.round)
          : 0,
    };
  },
}) {}

const enteringStreams: StreamsOf<typeof enteringDecider> = {
  stream: ({ proposal, voter }) => ballotStream(proposal, voter),
  context: async ({ proposal, voter }, load, { actor, now }, waiting) => {
    const of = load(proposalFold, proposalStream(proposal));
    const stream = ballotStream(proposal, voter);
    const who = load(person, personStream(voter));
    const { admissions } = load(membership, memberStream(voter));
    const frozenAt = of.status === 'absent' ? 0 : (of.frozen?.at.position ?? 0);
    const room = of.status === 'absent' ? undefined : of.frozen?.room;
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      representatives: loadRepresentatives(of, load, now),
      isOnRoll: await isStillOnRoll(of, voter, load),
      // Erasure forgets whether there was a sign-in.
      hadSignIn: who.isErased ?? (isLinked(who) && mayVoteOnline(frozenAt, admissions)),
      isAway: room !== undefined && !isPresent(load(presence, presenceStream(room, voter))),
      ballot: load(ballotDecider, stream),
      votedAt: of.status === 'absent' ? undefined : stationMarkedAt(load(paperMarkFold, stream), of.round),
      enteredBy: waiting ? load(membership, memberStream(waiting.steward)) : undefined,
    };
  },
};

@CommandHandler(EnterBallot)
export class EnterBallotHandler extends DeciderHandler(enteringDecider, EnterBallot, enteringStreams) {}
