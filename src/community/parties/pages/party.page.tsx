// A party's page: its kind, its representatives, and what it holds and has requested.
import type { VNode } from 'preact';
import { isActiveParty, SCOPES, type InvitationShown, type PartyShown } from '#community';
import type { CustodyTables, RequestRow } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Sentence } from '#messages';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { describeRequestOutcome, describeRequestedMaterial } from '#custody/lots/pages/requests.ts';
import { partySummaryPath } from '#defence/siphoning/pages/summary-names.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { currentRepresentativesOf, appointmentEndOptions, DEFAULT_TERM_INDEX } from './parties.ts';
import { AffiliatesSection, PartyChangeLinks, ProposedNameSection } from './party-changes.page.tsx';

/** A party's holdings, requests and reports. */
export interface Dealings {
  readonly custody: CustodyTables;
  readonly governance: GovernanceTables;
  /**
   * A summary of the party's stock, such as `Meridian holds 4 tonnes in 3 lots.` Undefined if the party holds nothing.
   */
  readonly holds: Sentence | undefined;
  /** Newest first. */
  readonly requests: readonly RequestRow[];
  /** Whether a rule has ever refused one of the party's requests. */
  readonly refused: boolean;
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
}

function InviteRepresentativeForm({ visit, party: { party, name } }: Pick<PartyPageProps, 'visit' | 'party'>) {
  const {
    words: { parties: words },
    say,
    now,
  } = visit;
  const terms = appointmentEndOptions(now);
  return (
    <PostForm action={`/parties/${party}/invitations`}>
      <fieldset class="field">
        <legend>{words.may({ name })}</legend>
        {SCOPES.map((scope) => (
          <label class="tick-box plain">
            <input type="checkbox" name="scope[]" value={scope} checked />
            {words.scopes[scope]}
          </label>
        ))}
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
      </div>
    </PostForm>
  );
}

function OpenInvitations({ visit, invitations }: Pick<PartyPageProps, 'visit' | 'invitations'>) {
  const {
    words: {
      parties: words,
      joining: { members },
    },
    say,
    now,
    viewer,
  } = visit;
  if (invitations.length === 0) return null;
  return (
    <>
      <h3 class="apart">{words.invited}</h3>
      <ul class="news">
        {invitations.map(({ invitation, issuedBy, expiresAt }) => {
          const until = expiresAt <= now ? members.expired : members.until({ day: say.end.day(expiresAt) });
          return (
            <li>
              {issuedBy === viewer.person ? (
                <a href={`/invitations/${invitation}`}>{words.showAgain}</a>
              ) : (
                <b>{words.invitedBy({ name: visit.name(issuedBy) })}</b>
              )}
              <span>{until}</span>
            </li>
          );
        })}
      </ul>
    </>
  );
}

function RepresentativesSection({
  visit,
  party,
  invitations,
}: Pick<PartyPageProps, 'visit' | 'party' | 'invitations'>) {
  const {
    words: { parties: words },
    say,
    viewer,
    isPast,
    now,
    people,
  } = visit;
  const mayAct = viewer.roles.includes('steward') && !isPast;
  const acting = currentRepresentativesOf(party, now);
  const mayInvite = mayAct && isActiveParty(party);
  const isMissing = mayInvite && acting.length === 0 && invitations.every(({ expiresAt }) => expiresAt <= now);
  const renderPersonName = (person: string) =>
    people.member.get(person) ? (
      <a href={visit.to(`/members/${person}`)}>{visit.name(person)}</a>
    ) : (
      <b>{visit.name(person)}</b>
    );
  return (
    <Section title={words.whoActs}>
      {acting.length === 0 && <p>{party.kind === 'facility' ? words.nobodyRuns : words.nobodyAsks}</p>}
      {acting.length > 0 && (
        <ul class="news">
          {acting.map(({ person, scope, until }) => (
            <li>
              {renderPersonName(person)}
              <span>
                {words.mayDo({ scope: scope.length > 1 ? 'both' : (scope[0] ?? 'transfers'), day: say.end.day(until) })}
              </span>
              {mayAct && (
                <ActionButton
                  action={`/parties/${party.party}/representatives/${person}/end`}
                  variant="link"
                  aria-label={words.endOf({ name: visit.name(person) })}
                >
                  {words.end}
                </ActionButton>
              )}
            </li>
          ))}
        </ul>
      )}
      {mayInvite &&
        (isMissing ? (
          <InviteRepresentativeForm visit={visit} party={party} />
        ) : (
          <details>
            <summary>{words.another}</summary>
            <InviteRepresentativeForm visit={visit} party={party} />
          </details>
        ))}
      <OpenInvitations visit={visit} invitations={invitations} />
    </Section>
  );
}

function HoldingsSection({
  visit,
  party: { party },
  dealings: { holds },
}: {
  readonly visit: Visit;
  readonly party: PartyShown;
  readonly dealings: Dealings;
}) {
  const { parties: words } = visit.words;
  return (
    <Section title={words.holds}>
      {holds === undefined ? (
        <p>{words.holdsNothing}</p>
      ) : (
        <>
          <p>
            <Phrase of={holds} />
          </p>
          <p>
            <a href={visit.to(`/lots?custodian=${party}`)}>{words.lots}</a>
          </p>
        </>
      )}
    </Section>
  );
}

function RequestsSection({
  visit,
  party: { party },
  dealings: { custody, governance, requests, refused },
}: {
  readonly visit: Visit;
  readonly party: PartyShown;
  readonly dealings: Dealings;
}) {
  const {
    words: { parties: words },
    say,
  } = visit;
  return (
    <Section title={words.asked}>
      {requests.length === 0 && <p>{refused ? words.askedRefused : words.askedNothing}</p>}
      <ul class="news">
        {requests.map((row) => (
          <li>
            <a href={visit.to(`/requests/${row.key}`)}>{describeRequestedMaterial(visit, custody, row)}</a>
            <span>
              {describeRequestOutcome(visit, governance, row)}, {say.day(row.requestedAt)}
            </span>
          </li>
        ))}
      </ul>
      {(requests.length > 0 || refused) && (
        <p>
          <a href={visit.to(`/requests?party=${party}`)}>{words.allAsked}</a>
        </p>
      )}
      <p>
        <a href={visit.to(partySummaryPath(party))}>{visit.words.siphoning.fromParty}</a>
      </p>
    </Section>
  );
}

export function PartyPage({ visit, party, invitations, dealings, mayRetire }: PartyPageProps) {
  const {
    words: { parties: words },
    say,
  } = visit;
  const { name, kind, standing, registeredAt, formerNames } = party;
  return (
    <>
      <p class="when">
        <a href={visit.to('/parties')}>{words.back}</a>
      </p>
      <h1>
        {name} <b>{words.is[kind]}</b>
      </h1>
      <p class="soft">
        {words.since({ day: say.date(registeredAt) })} {standing !== 'registered' && words.standing[standing]}
      </p>
      {formerNames.length > 0 && <p class="soft">{words.formerly({ names: say.list(formerNames) })}</p>}
      <ErrorSummary visit={visit} labels={{ scope: words.may({ name }), until: words.howLong }} />
      {dealings && standing !== 'retired' && (
        <div class="two">
          <div>
            <ProposedNameSection visit={visit} party={party} />
            <HoldingsSection visit={visit} party={party} dealings={dealings} />
            {kind !== 'facility' && <RequestsSection visit={visit} party={party} dealings={dealings} />}
            {dealings.reports}
            <AffiliatesSection visit={visit} party={party} />
          </div>
          <div>
            <RepresentativesSection visit={visit} party={party} invitations={invitations} />
            <PartyChangeLinks visit={visit} party={party} mayRetire={mayRetire} />
          </div>
        </div>
      )}
      {!dealings && (
        <>
          <p class="big">{words.forMembers}</p>
          <AffiliatesSection visit={visit} party={party} />
        </>
      )}
    </>
  );
}
