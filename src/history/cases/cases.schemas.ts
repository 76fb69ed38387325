import { PERSONAL_WORDING, wordingsOf } from '#community/wordings/wordings.schemas.ts';
import { SUBJECT_KINDS } from '#custody';
import { FINDINGS, JUDGE_ROLES } from '#governance';
import { instant, objectOf, rowOf, text, uuids, withProperties } from '#http';
import { CASE_STATES } from './case.ts';
import { casesView, type CaseOpinion, type RemedyClosure } from './cases.view.ts';

const opinion = objectOf<CaseOpinion>({
  judge: { type: 'string', format: 'uuid', description: 'Id of the judge.' },
  finding: { enum: FINDINGS, description: 'Whether the judge upholds or rejects the complaint.' },
  reasons: { type: 'string', description: 'The judge’s reasons.' },
  at: { type: 'string', format: 'date-time', description: 'When it was given.' },
});

export const caseRow = rowOf(casesView.tables.case, {
  key: { format: 'uuid', description: 'The case’s id.' },
  about: { enum: SUBJECT_KINDS, description: 'What kind of thing the case is about.' },
  subject: 'Id of the transfer, the lot, or the refused request or denied offer.',
  isLoad: 'Whether it is about the lot as a load, between the member who brought it and the community.',
  lot: 'Id of the lot; null if a request for an amount of a material was refused.',
  parties: uuids('Ids of the parties to the case.'),
  party: 'Id of the party that complains.',
  answeredBy: 'Id of the only party whose answer the judges wait for, if a member disputes the community’s handover.',
  by: 'Id of the person who opened the case.',
  acted: uuids(
    'Ids of the people who acted in the handover or entered the load; empty for any other lot or a refusal.',
  ),
  named: uuids('Ids of the members whom the complaint names.'),
  heard: uuids('Ids of the parties and named people that have given a statement.'),
  state: { enum: CASE_STATES, description: 'The status of the case. It lapses if there is no ruling in time.' },
  openedAt: 'When it was opened.',
  until: 'The deadline for a ruling.',
  closedAt: 'When it was ruled on, was withdrawn or lapsed; null while it is open.',
  office: {
    enum: [...JUDGE_ROLES, null],
    description: 'The role that judges were first drawn from; null before the draw.',
  },
  judges: uuids('Ids of the judges: null before the draw, and empty if everybody is barred.'),
  steppedAside: uuids('Ids of the judges who stepped aside.'),
  opinions: { type: 'array', items: opinion, description: 'Each judge’s latest opinion.' },
  isRemedyOpen: 'Whether its ruling is still to be carried out. Never set for a refusal, or a ruling from before 1.4.',
  remedyClosure: {
    ...objectOf<RemedyClosure>({
      by: text('Id of the judge.'),
      at: instant('When they said so.'),
      note: {
        type: ['string', 'null'],
        description: 'What was done, or why nothing was left to do; null for an outside party.',
      },
    }),
    description: 'Set once a judge has said that the ruling is carried out.',
  },
});

const statementRow = rowOf(
  casesView.tables.statement,
  {
    key: 'A unique key for this row.',
    case: 'The case’s id.',
    by: 'Id of its author.',
    party: 'Id of the party that it speaks for; null for a member who speaks for neither side.',
    statement: { type: ['string', 'null'], description: 'The text; null if its author was erased.' },
    evidence: { type: 'array', items: { type: 'string' }, description: 'SHA-256 hashes of the attached files.' },
    at: 'When it was given.',
  },
  { wordings: wordingsOf(casesView.tables.wording, { text: PERSONAL_WORDING }) },
);

export const caseWithStatements = withProperties(caseRow, {
  statements: { type: 'array', items: statementRow, description: 'The complaint, then the other statements in order.' },
});
