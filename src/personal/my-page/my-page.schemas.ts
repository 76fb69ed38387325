// The response schemas of My page.
import {
  communityView,
  MEMBERSHIP_STATES,
  MISCONDUCT,
  OFFICES,
  RELINKING_COLUMNS,
  SCOPES,
  responseSchemaFromRow,
  SUSPENSION_STATES,
  type ActShown,
  type AwaitedImport,
  type AwaitedSuspension,
  type OwnSuspension,
  type Term,
} from '#community';
import {
  accountsView,
  materialCustodyView,
  DUTY_COLUMNS,
  LOT_COLUMNS,
  REQUEST_COLUMNS,
  TRANSFER_COLUMNS,
} from '#custody';
import {
  SESSION_KINDS,
  type AwaitedAmendment,
  type AwaitedAppeal,
  type AwaitedBallot,
  type AwaitedBatch,
  type AwaitedClaim,
  type AwaitedDispute,
  type AwaitedKey,
  type AwaitedObjection,
  type AwaitedSession,
  type AwaitedStation,
  type EndingProtocol,
  type LostDelegation,
  type OwnFreeze,
} from '#governance';
import { count, instant, listOf, objectOf, rowOf, text, textOrNull } from '#http';
import { ROLES } from '#kernel';
import { CONTACT_PROPERTIES, type ContactShown } from '../notices/index.ts';
import type { MyPage, MyParty, ReportToCorroborate, TitledProposal, Waiting } from './my-page.ts';
import { URGENCIES, type Task } from './task.ts';

const titled = objectOf<TitledProposal>({ proposal: text(), title: text('The proposal’s title.') });
const offer = rowOf(materialCustodyView.tables.transfer, TRANSFER_COLUMNS);
const request = rowOf(materialCustodyView.tables.request, REQUEST_COLUMNS);
const lot = rowOf(materialCustodyView.tables.lot, LOT_COLUMNS);
export const act = objectOf<ActShown>({
  position: { type: 'integer', minimum: 1, description: 'The act’s position in the log.' },
  what: text('The kind of act.'),
  stream: text('The stream the event belongs to.'),
  at: instant('When it happened.'),
  by: text('Who acted: a person’s id, or the service or its operator.'),
  onBehalfOf: textOrNull('Id of the party they acted for, if any.'),
});
const acts = {
  type: 'object',
  properties: {
    rows: { ...listOf(act), description: 'The entries on this page.' },
    next: text('The `cursor` for the next page of `/my-page/acts`.'),
  },
  required: ['rows'],
};
const task = objectOf<Task, 'deadline'>(
  {
    kind: text('What sort of task it is, such as `ballots` or `counts`. More kinds may be added.'),
    urgency: { enum: URGENCIES, description: 'How pressing it is.' },
    title: text('What needs doing, in your language.'),
    action: text('A label for its button.'),
    href: text('The page where you can do it.'),
  },
  { deadline: instant('The deadline. For a session, when it begins.') },
);

export const page = objectOf<MyPage & { readonly contact: ContactShown; readonly tasks: readonly Task[] }>({
  tasks: {
    ...listOf(task),
    description: 'Your tasks as the Today page lists them, by urgency and then by deadline.',
  },
  contact: { ...objectOf<ContactShown>(CONTACT_PROPERTIES), description: 'Your email address and its status.' },
  person: text('Your id.'),
  name: textOrNull('Your name; null if it was erased.'),
  status: { enum: ['none', ...MEMBERSHIP_STATES], description: 'Your membership status.' },
  roles: { ...listOf({ enum: ROLES }), description: 'Your roles.' },
  terms: {
    ...listOf(
      objectOf<Term>({
        role: { enum: OFFICES, description: 'The role held.' },
        until: instant('When the term ends.'),
      }),
    ),
    description: 'Roles held for a fixed term, the earliest to end first.',
  },
  parties: {
    ...listOf(
      objectOf<MyParty>({
        party: text(),
        name: text('The party’s name.'),
        scope: { ...listOf({ enum: SCOPES }), description: 'What you may do for the party.' },
        until: {
          ...instant(),
          type: ['string', 'null'],
          description: 'When your appointment ends, if it has an end date.',
        },
      }),
    ),
    description: 'The parties you act for.',
  },
  suspension: {
    ...objectOf<OwnSuspension>({
      state: { enum: SUSPENSION_STATES, description: 'The stage the suspension has reached.' },
      ground: { enum: MISCONDUCT, description: 'The kind of misconduct alleged.' },
      until: instant('When the suspension ends.'),
      nextUntil: {
        ...instant(),
        type: ['string', 'null'],
        description: 'The deadline for the next step: confirmation, appeal or ruling.',
      },
    }),
    type: ['object', 'null'],
    description: 'Your suspension, if any.',
  },
  relinking: {
    ...responseSchemaFromRow(rowOf(communityView.tables.relinking, RELINKING_COLUMNS), ['letterHash', 'letter'], {
      person: text(),
    }),
    type: ['object', 'null'],
    description: 'A pending move of your account to a new identity, if any. You can stop it until `effectiveAt`.',
  },
  endsAt: {
    ...instant(),
    type: ['string', 'null'],
    description: 'When your membership ends, if two stewards have reported you gone. You can stop it until then.',
  },
  waiting: {
    ...objectOf<Waiting>({
      charter: {
        ...objectOf<NonNullable<Waiting['charter']>>({
          name: text('The community’s name.'),
          charterText: text('The text of the charter.'),
        }),
        type: ['object', 'null'],
        description: 'For founders: the charter, if you have yet to accept it.',
      },
      ballots: {
        ...listOf(
          objectOf<AwaitedBallot>({
            proposal: text(),
            title: text('The proposal’s title.'),
            closesAt: instant('When the vote closes, unless it is extended.'),
          }),
        ),
        description: 'Open votes awaiting your ballot.',
      },
      sessions: {
        ...listOf(
          objectOf<AwaitedSession>({
            session: text(),
            kind: { enum: SESSION_KINDS, description: 'Whether it is an ordinary or an emergency session.' },
            title: text('The session’s title.'),
            place: text('Where people meet: a venue or a web address.'),
            beginsAt: instant('When it is scheduled to begin.'),
          }),
        ),
        description: 'For members: upcoming sessions, and open ones you have not checked in to.',
      },
      keys: {
        ...listOf(
          objectOf<AwaitedKey>({
            proposal: text(),
            title: text('The proposal’s title.'),
            until: instant('The deadline for releasing your key.'),
          }),
        ),
        description: 'Sealed votes awaiting your key as a trustee.',
      },
      disputes: {
        ...listOf(
          objectOf<AwaitedDispute>({
            proposal: text(),
            dispute: text(),
            title: text('The proposal’s title.'),
            until: instant('The deadline for your opinion.'),
          }),
        ),
        description: 'Disputes awaiting your opinion as an arbiter.',
      },
      offers: { ...listOf(offer), description: 'Offers awaiting your answer.' },
      requests: { ...listOf(request), description: 'Requests awaiting your answer.' },
      overdue: {
        ...listOf(lot),
        description: 'Lots that have stayed too long. Keepers see them all, and others see their own.',
      },
      reports: {
        ...listOf(rowOf(accountsView.tables.duty, DUTY_COLUMNS)),
        description: 'Reports due from you or the parties you act for.',
      },
      sabotage: {
        ...listOf(
          objectOf<ReportToCorroborate>({
            sabotage: text(),
            facility: {
              type: ['string', 'null'],
              description: 'Id of the facility; null if the report names a place.',
            },
            location: { type: ['string', 'null'], description: 'The name of that place; otherwise null.' },
            reportedAt: instant('When the report was filed.'),
            corroborations: count('How many members have corroborated it.'),
            needed: count('How many corroborations it takes to confirm the report.'),
          }),
        ),
        description: 'Sabotage reports you can corroborate.',
      },
      applications: { ...listOf(text()), description: 'For stewards: ids of the applicants for membership.' },
      proposals: {
        ...listOf(titled),
        description:
          'For stewards: other people’s proposals awaiting admission, newest first, with each proposer’s latest three ' +
          'ahead of the rest. `GET /proposals?state=submitted` lists them all.',
      },
      appeals: {
        ...listOf(objectOf<AwaitedAppeal>({ proposal: text(), comment: text() })),
        description: 'For stewards: appeals against the hiding of a comment.',
      },
      freezes: { ...listOf(titled), description: 'For stewards: admitted proposals waiting to be frozen.' },
      ownFreezes: {
        ...listOf(
          objectOf<OwnFreeze>({
            proposal: text(),
            title: text('The proposal’s title.'),
            from: instant('When you may freeze it yourself.'),
          }),
        ),
        description: 'Your proposals that are waiting for a steward to freeze them.',
      },
      amendments: {
        ...listOf(
          objectOf<AwaitedAmendment>({
            proposal: text(),
            amendment: text(),
            title: text('The proposal’s title as amended.'),
          }),
        ),
        description: 'Amendments to your proposals, for you to accept or reject.',
      },
      suspensions: {
        ...listOf(
          objectOf<AwaitedSuspension>({
            person: text(),
            state: { enum: SUSPENSION_STATES, description: 'The stage the suspension has reached.' },
            until: instant('The deadline for confirming or judging it.'),
            motion: {
              ...count(),
              type: ['integer', 'null'],
              description: 'The motion to confirm; null for an appeal.',
            },
          }),
        ),
        description: 'Suspensions for you to confirm as a steward, or to judge on appeal.',
      },
      sunsets: {
        ...listOf(
          objectOf<EndingProtocol>({
            protocol: text(),
            title: text('The protocol’s title.'),
            until: instant('When the protocol expires.'),
          }),
        ),
        description: 'For members: protocols that end soon, unless they are renewed by a vote.',
      },
      relinkings: {
        ...listOf(text()),
        description:
          'For stewards, or for members if there is no second steward: ids of people whose new identity needs confirming.',
      },
      strikings: {
        ...listOf(text()),
        description: 'For stewards: ids of members whose striking off needs confirming.',
      },
      imports: {
        ...listOf(
          objectOf<AwaitedImport>({
            import: text(),
            persons: count('How many people would become members.'),
          }),
        ),
        description: 'For stewards: register imports to confirm or reject.',
      },
      claims: {
        ...listOf(objectOf<AwaitedClaim>({ proposal: text(), voter: text() })),
        description: 'For stewards: claims to a place on a roll that need a finding.',
      },
      objections: {
        ...listOf(objectOf<AwaitedObjection>({ proposal: text(), objection: text() })),
        description: 'For stewards: objections to a roll that need a finding.',
      },
      delegations: {
        ...listOf(
          objectOf<LostDelegation>({
            scope: text('What the delegation covers: `all`, `topic.<code>`, `session.<id>` or `proposal.<id>`.'),
            to: text('The delegate’s id.'),
            endedOn: instant('When the delegation ended.'),
          }),
        ),
        description: 'Your delegations that ended in the last 30 days because the delegate is no longer a member.',
      },
      stations: {
        ...listOf(
          objectOf<AwaitedStation>({
            proposal: text(),
            station: text(),
            name: text('The polling station’s name.'),
            officers: { ...listOf(text()), description: 'The polling officers’ ids.' },
          }),
        ),
        description: 'For stewards: polling stations proposed by another steward. To agree, submit the same details.',
      },
      batches: {
        ...listOf(
          objectOf<AwaitedBatch>({
            proposal: text(),
            station: text(),
            batch: text(),
            entered: count('How many officers have entered a count. More than one means their figures differ.'),
            corrects: { type: 'boolean', description: 'Whether this corrects a batch that was already agreed.' },
          }),
        ),
        description: 'For polling officers: batches that need another count.',
      },
      orphans: {
        ...listOf(titled),
        description: 'For members: admitted proposals you can take over because the proposer is no longer a member.',
      },
      rebases: {
        ...listOf(titled),
        description: 'Your proposals that need rewriting because they could not be enacted or the charter has changed.',
      },
    }),
    description: 'Everything that needs your attention.',
  },
  acts: { ...acts, description: 'The latest acts by you or in your name.' },
});
