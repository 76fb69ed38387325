// Routes of my page.
import { Controller, Get } from '@nestjs/common';
import { actsOf, actsView, communityView, MEMBERSHIP_STATES, MISCONDUCT, OFFICES, paging, ROLES, SCOPES, SUSPENSION_STATES, type ActShown, type AwaitedImport, type AwaitedSuspension, type OwnSuspension, type RelinkingShown, type Somebody, type Term } from '../community/index.ts';
import { accounts, materialCustody, BECAUSE, OVERDUE, PASSES, REQUEST_STATES, TRANSFER_STATES } from '../custody/index.ts';
import { defenceLog } from '../defence/index.ts';
import { amendmentsView, commentsView, delegationsView, disputesView, pollingView, protocolStatus, SESSION_KINDS, sessionsView, trusteesView, type AwaitedAmendment, type AwaitedAppeal, type AwaitedBallot, type AwaitedBatch, type AwaitedClaim, type AwaitedDispute, type AwaitedKey, type AwaitedObjection, type AwaitedSession, type AwaitedStation, type EndingProtocol, type LostDelegation, type OwnFreeze } from '../governance/index.ts';
import { Answers, Describes, ForLinkedPersons, Listing, LogReader, Paging, Reading, rowOf, Secrets, ServiceClock, timeOfPosition, Viewing, Views, answer, objectOf, timedAnswer } from '../http/index.ts';
import { instantOf } from '../kernel/index.ts';
import { contactOf, CONTACT_PROPERTIES, noticesView, type ContactShown } from '../notices/index.ts';
import { myPage, type MyPage, type MyParty, type ReportToCorroborate, type TitledProposal } from './my-page.ts';

const text = { type: 'string' };
const count = { type: 'integer', minimum: 0 };
const instant = { type: 'string', format: 'date-time' };
const textOrNull = { type: ['string', 'null'] };
const list = (items: object) => ({ type: 'array', items });

type Waiting = MyPage['waiting'];
const titled = objectOf<TitledProposal>({ proposal: text, title: text });
const offer = rowOf(materialCustody.tables.transfer, { because: BECAUSE, confirmedBy: list({ ...text, format: 'uuid' }), passes: { enum: PASSES }, state: { enum: TRANSFER_STATES } });
const request = rowOf(materialCustody.tables.request, { because: BECAUSE, state: { enum: REQUEST_STATES } });
const lot = rowOf(materialCustody.tables.lot, { requests: list(text), overdue: OVERDUE });
const act = objectOf<ActShown>({ position: { type: 'integer', minimum: 1 }, what: text, stream: text, at: instant, by: text, onBehalfOf: textOrNull });
const acts = { type: 'object', properties: { rows: list(act), next: { ...text, description: 'Cursor of the next page of `/my-page/acts`.' } }, required: ['rows'] };
const page = objectOf<MyPage & { readonly contact: ContactShown }>({
  contact: { ...objectOf<ContactShown>(CONTACT_PROPERTIES), description: 'Where I am written to.' },
  person: text,
  name: textOrNull,
  status: { enum: ['none', ...MEMBERSHIP_STATES] },
  roles: list({ enum: ROLES }),
  terms: { ...list(objectOf<Term>({ role: { enum: OFFICES }, until: instant })), description: 'When the roles end that I hold for a time, the first one first.' },
  parties: list(objectOf<MyParty>({ party: text, name: text, scope: list({ enum: SCOPES }), until: { ...instant, type: ['string', 'null'] } })),
  suspension: {
    ...objectOf<OwnSuspension>({
      state: { enum: SUSPENSION_STATES }, ground: { enum: MISCONDUCT }, until: instant,
      nextUntil: { ...instant, type: ['string', 'null'], description: 'Until when it can be confirmed, appealed or judged.' },
    }),
    type: ['object', 'null'],
  },
  relinking: {
    ...objectOf<RelinkingShown>({
      person: text, movedBy: text, movedAt: instant, expiresAt: instant, claimedBy: list(text), identity: textOrNull, confirmedBy: textOrNull, effectiveAt: { ...instant, type: ['string', 'null'] },
    }),
    type: ['object', 'null'],
    description: 'Somebody says to be me under another identity: I can stop it until `effectiveAt`.',
  },
  endsAt: { ...instant, type: ['string', 'null'], description: 'When my membership ends, as two stewards say that I am gone: I can stop it until then.' },
  waiting: objectOf<Waiting>({
    charter: { ...objectOf<NonNullable<Waiting['charter']>>({ name: text, charterText: text }), type: ['object', 'null'] },
    ballots: list(objectOf<AwaitedBallot>({ proposal: text, title: text, closesAt: instant })),
    sessions: {
      ...list(objectOf<AwaitedSession>({ session: text, kind: { enum: SESSION_KINDS }, title: text, place: text, beginsAt: instant })),
      description: 'For members: sessions to come, and those in progress where I have not checked in.',
    },
    keys: { ...list(objectOf<AwaitedKey>({ proposal: text, title: text, until: instant })), description: 'Sealed votes that I am a trustee of, and that wait for my key.' },
    disputes: { ...list(objectOf<AwaitedDispute>({ proposal: text, dispute: text, title: text, until: instant })), description: 'Disputes that I was drawn for as an arbiter, to be ruled on.' },
    offers: list(offer),
    requests: list(request),
    overdue: { ...list(lot), description: 'Lots that should have left who has them: to keepers all of them, to others their own.' },
    reports: { ...list(rowOf(accounts.tables.duty, {})), description: 'What I, or whom I act for, have to report by clauses in force.' },
    sabotage: list(objectOf<ReportToCorroborate>({ sabotage: text, facility: text, reportedAt: instant, corroborations: count, needed: count })),
    applications: { ...list(text), description: 'For stewards: persons who have applied.' },
    proposals: { ...list(titled), description: 'For stewards: proposals by others, to be admitted; newest first, but the last three of each proposer before the rest. The board has all (`GET /proposals?state=submitted`).' },
    appeals: { ...list(objectOf<AwaitedAppeal>({ proposal: text, comment: text })), description: 'For stewards: appeals against the hiding of a comment.' },
    freezes: { ...list(titled), description: 'For stewards: admitted proposals, to be frozen.' },
    ownFreezes: {
      ...list(objectOf<OwnFreeze>({ proposal: text, title: text, from: instant })),
      description: 'For members: own proposals that wait for a steward, another one in the own case, to freeze them. `from` then on the proposer may do it, too.',
    },
    amendments: { ...list(objectOf<AwaitedAmendment>({ proposal: text, amendment: text, title: text })), description: 'Amendments of own proposals, to be accepted or rejected.' },
    suspensions: {
      ...list(objectOf<AwaitedSuspension>({ person: text, state: { enum: SUSPENSION_STATES }, until: instant, motion: { ...count, type: ['integer', 'null'], description: 'What it is confirmed by.' } })),
      description: 'Moved by another steward, for me to confirm; appealed, for me to judge.',
    },
    sunsets: { ...list(objectOf<EndingProtocol>({ protocol: text, title: text, until: instant })), description: 'For members: protocols that end soon, unless they are renewed by a vote.' },
    relinkings: { ...list(text), description: 'For stewards: persons to be recognised, who are to be known by another identity.' },
    strikings: { ...list(text), description: 'For stewards: persons who are to be struck off, to be confirmed.' },
    imports: { ...list(objectOf<AwaitedImport>({ import: text, persons: count })), description: 'For stewards: registers that others have brought in, to be confirmed or rejected.' },
    claims: { ...list(objectOf<AwaitedClaim>({ proposal: text, voter: text })), description: 'For stewards: claims to a place on a roll, to be found on.' },
    objections: { ...list(objectOf<AwaitedObjection>({ proposal: text, objection: text })), description: 'For stewards: objections to open rolls, to be found on.' },
    delegations: {
      ...list(objectOf<LostDelegation>({ scope: text, to: text, endedOn: instant })),
      description: 'For members: own delegations that ended in the last 30 days, as the delegate is no member any more. Nobody carries the vote by them.',
    },
    stations: {
      ...list(objectOf<AwaitedStation>({ proposal: text, station: text, name: text, officers: list(text) })),
      description: 'For stewards: polling stations as another one would open them. Who agrees names the same.',
    },
    batches: {
      ...list(objectOf<AwaitedBatch>({ proposal: text, station: text, batch: text, entered: { ...count, description: 'By how many officers; more than one where their figures differ.' }, corrects: { type: 'boolean', description: 'Two have agreed on it before, and it is being corrected.' } })),
      description: 'For officers of polling stations: batches of papers that wait for another count.',
    },
    orphans: { ...list(titled), description: 'For members: admitted proposals that can be taken over, as their proposers are no members any more.' },
    rebases: { ...list(titled), description: 'Own proposals that wait for a new text: they could not be enacted, or what they change has changed since they were written.' },
  }),
  acts,
});

@Controller('my-page')
export class MyPageController {
  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('Who I am here, what waits for me, and what was done in my name', 'All parts are as of one position.')
  @Answers(page)
  async mine(@Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables: community } = await this.views.read(communityView, at);
    const same = { asOf: position, waitFor: position };
    const [acts, governance, sessions, trustees, polling, delegations, disputes, comments, amendments, custody, held, defence] = await Promise.all([
      this.views.read(actsView, same),
      this.views.read(protocolStatus, same),
      this.views.read(sessionsView, same),
      this.views.read(trusteesView, same),
      this.views.read(pollingView, same),
      this.views.read(delegationsView, same),
      this.views.read(disputesView, same),
      this.views.read(commentsView, same),
      this.views.read(amendmentsView, same),
      this.views.read(materialCustody, same),
      this.views.read(accounts, same),
      this.views.read(defenceLog, same),
    ]);
    const tables = {
      community, acts: acts.tables, governance: governance.tables, sessions: sessions.tables, trustees: trustees.tables,
      polling: polling.tables, delegations: delegations.tables, disputes: disputes.tables,
      comments: comments.tables, amendments: amendments.tables, custody: custody.tables, accounts: held.tables, defence: defence.tables,
    };
    const now = instantOf(at.asOf === undefined ? this.clock.now() : timeOfPosition(this.log)(position));
    const notices = await this.views.read(noticesView, same);
    return timedAnswer(position, { ...myPage(tables, viewer, (sealed) => this.secrets.open(sealed), now), contact: contactOf(notices.tables, this.secrets, viewer.person) });
  }

  @Get('acts')
  @ForLinkedPersons()
  @Describes('Every act done by me or in my name, newest first')
  @Answers(act, 'page')
  async acts(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(actsView, at);
    return answer(position, actsOf(tables, viewer.person, paging({ after: cursor, limit })));
  }
}
