// A party's page: its kind, its representatives, and what it holds and has requested.
import { describeEndedAccess } from '#web/ended-access.ts';
import type { VNode } from 'preact';
import {
  isActiveParty,
  SCOPES,
  type InvitationShown,
  type PartyShown,
  findOutsidePartyOf,
  officeKey,
} from '#community';
import type { CustodyTables, RequestRow } from '#custody';
import { findVisibleProposal, type GovernanceTables } from '#governance';
import type { Sentence } from '#messages';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { describeRequestOutcome, describeRequestedMaterial } from '#web/pages/custody/lots/requests.ts';
import type { Line } from '#web/pages/defence/defence-log/lately.ts';
import { partySummaryPath } from '#web/pages/defence/siphoning/summary-names.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { mayRelink } from '#community/membership/available-actions.ts';
import { InvitationList } from '../people/invitations.page.tsx';
import { currentRepresentativesOf, appointmentEndOptions, DEFAULT_TERM_INDEX, describeAppointment } from './parties.ts';
import {
  AffiliatesSection,
  DoublesSection,
  PartyActions,
  ProposedJoinSection,
  ProposedNameSection,
} from './party-changes.page.tsx';
import { readsCommunity } from '#kernel';

/** A party's holdings, requests and reports. */
export interface Dealings {
  readonly custody: CustodyTables;
  readonly governance: GovernanceTables;
  /**
   * A summary of the party's stock, such as `Meridian holds 4 tonnes in 3 lots.` Undefined if the party holds nothing.
   */
  readonly holds: Sentence | undefined;
  readonly breaches: VNode | undefined;
  readonly purchases: VNode | undefined;
  readonly loans: VNode;
  /** Newest first. */
  readonly requests: readonly RequestRow[];
  /** The latest requests that a rule refused. */
  readonly refusals: readonly Line[];
  /** How often it was refused, if ever. */
  readonly kept: VNode | undefined;
  /** The rendered section on the reports that the party has filed or must still file, if there are any. */
  readonly reports: VNode | undefined;
}

interface PartyPageProps {
  readonly visit: Visit;
  readonly party: PartyShown;
  /** Open invitations to represent the party. */
  readonly invitations: readonly InvitationShown[];
  /** undefined if the reader may not see the party's dealings. */
  readonly dealings: Dealings | undefined;
  readonly mayRetire: boolean;
  readonly mayJoin: boolean;
}

export function InviteRepresentativePage({ visit, party: { party, name } }: Pick<PartyPageProps, 'visit' | 'party'>) {
  const { say, now } = visit;
  const { parties: words } = visit.words;
  const terms = appointmentEndOptions(now);
  const [invite, forParty] = words.link.title({ party: name });
  return (
    <div class="slim">
      <Headline>
        {invite} <b>{forParty}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ scope: words.may({ name }), until: words.howLong }} />
      <PostForm action={`/parties/${party}/invitations`}>
        <fieldset class="field">
          <legend>{words.may({ name })}</legend>
          {SCOPES.map((scope) => (
            <label class="tick-box option">
              <input type="checkbox" name="scope[]" value={scope} checked />
              {words.scopes[scope]}
            </label>
          ))}
          <p class="hint">{words.noScope}</p>
        </fieldset>
        <Select
          visit={visit}
          name="until"
          label={words.howLong}
          value={terms[DEFAULT_TERM_INDEX]}
          options={terms.map((until, i) => [until, words.terms[i]?.({ day: say.end.day(until) }) ?? until] as const)}
        />
        <div class="acts">
          <button class="btn">{words.invite}</button>
          <a href={`/parties/${party}`}>{visit.words.form.cancel}</a>
        </div>
      </PostForm>
    </div>
  );
}

/** Says that an outside party's representative is our auditor, and lets a member propose it or their recall. */
function AuditRole({ visit, person }: { readonly visit: Visit; readonly person: string }) {
  const { people, viewer, isPast, say } = visit;
  if (!readsCommunity(viewer) || !findOutsidePartyOf(people, person)) return null;
  const { audits, proposeAuditor, recallAuditor } = visit.words.parties;
  const until = people.role.get(officeKey('auditor', person))?.until;
  const query = new URLSearchParams({ kind: until ? 'recall-role' : 'grant-role', person, role: 'auditor' });
  return (
    <>
      <br />
      {until && <b>{audits({ day: say.end.day(until) })}. </b>}
      {viewer.member && !isPast && <a href={`/proposals/new?${query}`}>{until ? recallAuditor : proposeAuditor}</a>}
    </>
  );
}

function RepresentativesSection({ visit, party, invitations }: PartyPageProps) {
  const { parties: words, joining } = visit.words;
  const mayAct = visit.actsAs('steward');
  const acting = currentRepresentativesOf(party, visit.now);
  // An auditor keeps her role when her appointment ends.
  const auditors = [...(readsCommunity(visit.viewer) ? visit.people.sentBy.scan({ party: party.party }) : [])]
    .map(({ key }) => key)
    .filter((id) => visit.people.role.get(officeKey('auditor', id)) && !acting.some(({ person }) => person === id));
  if (acting.length + auditors.length + invitations.length === 0) return null;
  return (
    <Section title={words.whoActs}>
      {acting.length + auditors.length > 0 && (
        <List>
          {auditors.map((person) => (
            <ListItem
              title={visit.name(person)}
              detail={[words.formerRepresentative, <AuditRole visit={visit} person={person} />]}
            />
          ))}
          {acting.map(({ person, scope, until }) => (
            <ListItem
              title={visit.name(person)}
              href={
                readsCommunity(visit.viewer) && visit.people.member.get(person)
                  ? visit.to(`/members/${person}`)
                  : undefined
              }
              detail={
                <>
                  {describeAppointment(visit, { scope, until })}
                  <AuditRole visit={visit} person={person} />
                  {!visit.isPast && mayRelink(visit.people, visit.viewer, person) && (
                    <>
                      <br />
                      <a href={`/persons/${person}/relinking`}>{words.letBackIn}</a>
                    </>
                  )}
                </>
              }
            >
              {mayAct && (
                <ActionButton
                  action={`/parties/${party.party}/representatives/${person}/end`}
                  variant="link"
                  aria-label={words.endOf({ name: visit.name(person) })}
                >
                  {words.remove}
                </ActionButton>
              )}
            </ListItem>
          ))}
        </List>
      )}
      {invitations.length > 0 && (
        <>
          <h3 class="apart">{joining.invitations.open}</h3>
          <InvitationList visit={visit} invitations={invitations} />
        </>
      )}
    </Section>
  );
}

interface DealingsProps extends Pick<PartyPageProps, 'visit' | 'party'> {
  readonly dealings: Dealings;
}

function HoldingsSection({ visit, party: { party }, dealings: { holds } }: DealingsProps) {
  if (holds === undefined) return null;
  const { parties: words } = visit.words;
  return (
    <Section title={words.holds}>
      <p>
        <Phrase of={holds} />
      </p>
      <p>
        <a href={visit.to(`/lots?custodian=${party}`)}>{words.lots}</a>
      </p>
    </Section>
  );
}

function RequestsSection({
  visit,
  party: { party },
  dealings: { custody, governance, requests, refusals },
}: DealingsProps) {
  if (requests.length + refusals.length === 0) return null;
  const { parties: words } = visit.words;
  const others = requests.map((row) => ({
    title: describeRequestedMaterial(visit, custody, row),
    href: `/requests/${row.key}`,
    detail: [describeRequestOutcome(visit, governance, row), ', ', visit.say.day(row.requestedAt)],
    at: row.requestedAt,
  }));
  const lines = [...refusals, ...others].toSorted((a, b) => b.at.localeCompare(a.at));
  const attemptsPath = readsCommunity(visit.viewer) ? partySummaryPath(party) : `/refused-requests?party=${party}`;
  return (
    <Section title={words.asked}>
      <List>
        {lines.map(({ title, href, detail }) => (
          <ListItem title={title} href={visit.to(href)} detail={detail} />
        ))}
      </List>
      <p class="foot">
        <a href={visit.to(`/requests?party=${party}`)}>{words.allAsked}</a>
        {refusals.length > 0 && <a href={visit.to(attemptsPath)}>{words.attempts}</a>}
      </p>
    </Section>
  );
}

/** Since when the party is known, its standing, and anything that the reader might look for in vain. */
function describeParty({ visit, party, dealings }: PartyPageProps): string {
  const { say, now, people, viewer } = visit;
  const { parties: words } = visit.words;
  const wasOwn = people.sentBy.get(viewer.person ?? '')?.party === party.party;
  const { kind, standing, registeredAt, formerNames, joinedTo } = party;
  const isUnrepresented =
    dealings && kind !== 'facility' && isActiveParty(party) && currentRepresentativesOf(party, now).length === 0;
  return [
    words.since({ day: say.day(registeredAt) }),
    joinedTo ? words.joining.done : standing !== 'registered' && words.standing[standing],
    formerNames.length > 0 && `${words.formerly({ names: say.list(formerNames) })}.`,
    isUnrepresented && words.nobodyAsks,
    !dealings && ((wasOwn && describeEndedAccess(visit)) || words.forMembers),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Leads to the vote that expelled the party, or to the entry that it was joined to. */
function StandingLink({ visit, party: { expelledBy, joinedTo }, dealings }: PartyPageProps) {
  if (joinedTo) return <a href={visit.to(`/parties/${joinedTo}`)}>{visit.name(joinedTo)}</a>;
  const vote = expelledBy && dealings && findVisibleProposal(dealings.governance, visit.viewer, expelledBy);
  return vote ? <a href={visit.to(`/proposals/${vote.key}`)}>{visit.words.materials.refused.vote}</a> : null;
}

export function PartyPage(props: PartyPageProps) {
  const { visit, party, dealings } = props;
  const isRetired = party.standing === 'retired';
  const mayAct = visit.viewer.member && !visit.isPast && !isRetired;
  return (
    <>
      <Headline
        detail={
          <>
            {describeParty(props)} <StandingLink {...props} /> {dealings?.kept}
          </>
        }
        actions={mayAct && <PartyActions {...props} summaryPath={partySummaryPath(party.party)} />}
      >
        {party.name} <b>{visit.words.parties.is[party.kind]}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {dealings && (!isRetired || party.joinedTo) && (
        <>
          <ProposedNameSection visit={visit} party={party} />
          <ProposedJoinSection visit={visit} party={party} />
          <div class="party-cards">
            {dealings.breaches}
            {dealings.purchases}
            <HoldingsSection visit={visit} party={party} dealings={dealings} />
            {dealings.loans}
            <RequestsSection visit={visit} party={party} dealings={dealings} />
            {dealings.reports}
            <RepresentativesSection {...props} />
            <AffiliatesSection visit={visit} party={party} />
            <DoublesSection visit={visit} party={party} />
          </div>
        </>
      )}
      {!dealings && <AffiliatesSection visit={visit} party={party} />}
    </>
  );
}
