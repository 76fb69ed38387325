import { PERSONAL_WORDING, wordingsOf } from '#community/wordings/wordings.schemas.ts';
import { objectOf, rowOf, text, uuid, uuids } from '#http';
import { recountedVote } from '../counting/checking.controller.ts';
import {
  FINDINGS,
  IRREGULARITIES,
  JUDGE_ROLES,
  REMEDIES,
  type DrawPool,
  type RecountOnRecord,
} from './dispute.events.ts';
import { DISPUTE_STATES, disputesView, type AnswerShown, type Opinion, type Panel } from './dispute.view.ts';

const pool = {
  office: { enum: JUDGE_ROLES, description: 'The candidates’ role. Others stand in if no arbiter is eligible.' },
  candidates: uuids('Ids of everyone who could have been drawn. Of ordinary members, only the first 100 in the draw.'),
};

const wordings = wordingsOf(disputesView.tables.wording, {
  text: PERSONAL_WORDING,
  affected: 'How many ballots a complaint said were affected; null for an answer.',
  hidesEarlier:
    'Whether earlier wordings are missing, because the text was corrected before the service began to keep them.',
});

const finding = { type: 'string', enum: FINDINGS };
export const disputeRow = rowOf(
  disputesView.tables.dispute,
  {
    key: { format: 'uuid', description: 'The dispute’s id.' },
    state: { enum: DISPUTE_STATES, description: 'The status of the dispute.' },
    irregularity: { enum: IRREGULARITIES, description: 'The kind of irregularity alleged.' },
    affected: { minimum: 1, description: 'The minimum number of voters whose ballots are said to be affected.' },
    remedy: { enum: REMEDIES, description: 'The remedy requested.' },
    reasons: { type: ['string', 'null'], description: 'Why the vote is disputed; null if the text was erased.' },
    named: uuids('Ids of the members whom the complaint names.'),
    answers: {
      type: 'array',
      items: objectOf<AnswerShown>({
        by: uuid('Id of the person who answered.'),
        statement: { type: ['string', 'null'], description: 'Their side; null if the text was erased.' },
        at: { type: 'string', format: 'date-time', description: 'When they answered.' },
        wordings,
      }),
      description: 'What the people named have said.',
    },
    answerBy: 'The deadline for answers, which the arbiters wait for; null if the complaint names nobody.',
    heardIn: { format: 'uuid', description: 'Id of the dispute that this one has joined, if any.' },
    until: 'The deadline for a ruling. Without one, the decision stands.',
    lot: {
      ...objectOf<Panel & { readonly secret: string | null; readonly seed: string }>({
        secret: {
          type: ['string', 'null'],
          description:
            'The service’s contribution to the seed. It committed to this beforehand, in the event `ProposalContestable`.',
        },
        seed: { type: 'string', description: 'SHA-256 over three lines: root of the sealed roll, secret, DisputeId.' },
        ...pool,
        reserves: {
          type: 'array',
          items: objectOf<DrawPool>(pool),
          description: 'The further pools that were drawn from, in order, if the names left too few candidates.',
        },
        steppedAside: uuids('Ids of the arbiters who stepped aside.'),
        arbiters: uuids(
          'The candidates with the lowest SHA-256 of the seed, a line feed and their id, in that order. ' +
            'The next in line replaces anyone who leaves office or steps aside before giving an opinion.',
        ),
      }),
      description: 'How the arbiters were drawn; null before the draw.',
    },
    opinions: {
      type: 'array',
      items: objectOf<Opinion>({
        arbiter: uuid('The arbiter’s id.'),
        finding: { ...finding, description: 'The arbiter’s finding.' },
        reasons: text('The arbiter’s reasons, which all members can read.'),
        at: { type: 'string', format: 'date-time', description: 'When the opinion was given.' },
      }),
      description: 'The arbiters’ opinions so far.',
    },
    recount: {
      ...objectOf<RecountOnRecord>({
        recounted: { ...recountedVote, description: 'The result of the recount.' },
        agrees: { type: 'boolean', description: 'Whether the counts, roll and outcome match the certificate.' },
      }),
      description: 'The recount, if there was one.',
    },
    round: 'Which vote on the proposal this is about, counting from 1.',
    by: 'Id of the person who opened the dispute.',
    openedAt: 'When the dispute was opened.',
  },
  {
    joinedAt: { type: ['string', 'null'], format: 'date-time', description: 'When the last claim joined this one.' },
    wordings,
  },
);
