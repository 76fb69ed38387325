// The pages for calling a session and changing its agenda. They explain the rules before the form is submitted.
import { publicIfSessionIs } from './subject.ts';
import type { ComponentChildren } from 'preact';
import { type EmergencyRule, BODIES, hasCouncil, isForCouncil } from '#community';
import { articleFor, msOfDuration } from '#kernel';
import { formatDuration } from '#web/kit/clause.ts';
import { ConcurrentEditGuard } from '#web/kit/editing.tsx';
import { Field, ErrorSummary, PostForm, Select, FieldGroup } from '#web/kit/form.tsx';
import { cityOfTimeZone } from '#web/kit/locales.ts';
import { PublicNote } from '#web/kit/public-note.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeRivals } from '../proposals/rivals.tsx';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { isRenewal } from '#governance/protocol-status/rivals.queries.ts';
import { describeNotice } from '../room/room.ts';
import { withId } from '#governance/sessions/agenda.ts';
import type { EmergencyObstacles } from '#governance/sessions/possible.ts';
import { RHYTHMS } from '#governance/sessions/series.ts';
import type { AgendaItem, SessionKind } from '#governance/sessions/session.events.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { RadioOption } from '../proposals/proposing/fields/values.tsx';

interface CallSessionData {
  readonly kind: SessionKind;
  /** The kinds of session that the reader may call. */
  readonly kinds: readonly SessionKind[];
  /** The proposals that can go on the agenda. */
  readonly proposals: readonly ProposalRow[];
  readonly governance: GovernanceTables;
  /** undefined if the charter does not allow emergency sessions. */
  readonly limits: EmergencyRule | undefined;
  readonly away: EmergencyObstacles;
  /** Where the latest session was held. */
  readonly lastPlace: string | undefined;
  /** The ways to propose something that an emergency session can decide. */
  readonly starts: ComponentChildren;
}

interface Props {
  readonly visit: Visit;
  readonly calling: CallSessionData;
}

const MINUTE = 60_000;

interface ListedProps {
  readonly visit: Visit;
  readonly agenda: readonly AgendaItem[];
  readonly proposals: readonly ProposalRow[];
}

const titleOfItem = (item: AgendaItem, proposals: readonly ProposalRow[]): string =>
  'words' in item ? item.words : (proposals.find(({ key }) => key === item.proposal)?.title ?? '');

/** A field for each item's place and, unless it is a proposal, one for its words. */
function ListedItems({ visit, agenda, proposals }: ListedProps) {
  const { listed } = visit.words.sessions.calling;
  const typed = visit.refused?.typed;
  return agenda.length === 0 ? null : (
    <fieldset class="field">
      <legend>{listed.legend}</legend>
      <p class="hint">{listed.hint}</p>
      {agenda.map(withId).map((item, index) => (
        <p class="listed-item">
          <input
            class="f"
            name={`places.${item.id}`}
            inputMode="numeric"
            pattern="[0-9]*"
            aria-label={listed.place({ item: titleOfItem(item, proposals) })}
            value={typed?.get(`places.${item.id}`) ?? index + 1}
          />
          {'words' in item ? (
            <input
              class="f"
              name={`words.${item.id}`}
              aria-label={listed.words({ number: index + 1 })}
              value={typed?.get(`words.${item.id}`) ?? item.words.replaceAll('\n', ' ')}
              autocomplete="off"
            />
          ) : (
            <span>{titleOfItem(item, proposals)}</span>
          )}
        </p>
      ))}
    </fieldset>
  );
}

function AgendaFields({
  visit,
  proposals,
  governance: tables,
  kind,
  before = [],
}: Pick<CallSessionData, 'kind' | 'proposals' | 'governance'> & {
  readonly visit: Visit;
  readonly before?: readonly AgendaItem[];
}) {
  const { decisions } = visit.words;
  const words = visit.words.sessions.calling;
  const listed = new Set(before.flatMap((item) => ('proposal' in item ? item.proposal : [])));
  const isTicked = (key: string): boolean =>
    visit.refused
      ? visit.refused.typed.has(`proposals.${key}:boolean`)
      : listed.has(key) || visit.query['proposal'] === key;
  const { roomVotes, showOfHands } = visit.community?.rules ?? {};
  const withoutRoomVotes = showOfHands ? words.handsHint : words.proposalsHint;
  const usual = roomVotes
    ? visit.words.room.proposalsHint(describeNotice(visit))
    : hasCouncil(visit.community?.rules)
      ? visit.words.council.meeting.proposalsHint
      : withoutRoomVotes;
  const noteOn = (row: ProposalRow): string =>
    [isRenewal(tables, row) && decisions.renewal, describeRivals({ visit, tables, row, besides: proposals })]
      .filter(Boolean)
      .join(' ');
  const [legend, hint] = kind === 'emergency' ? [words.urgent, words.urgentHint] : [words.proposals, usual];
  return (
    <>
      {proposals.length > 0 && (
        <fieldset class="field">
          <legend>{legend}</legend>
          <p class="hint">{hint}</p>
          <div class="ticks">
            {proposals.map((row) => (
              <label class="tick-box">
                <input type="checkbox" name={`proposals.${row.key}:boolean`} value="true" checked={isTicked(row.key)} />
                <span>
                  {row.title}
                  <span class="hint">
                    {decisions.state[row.state]}
                    {isForCouncil(row) && `. ${visit.words.council.decides}`}
                  </span>
                  <span class="hint">{noteOn(row)}</span>
                </span>
              </label>
            ))}
          </div>
        </fieldset>
      )}
      <ListedItems visit={visit} agenda={before} proposals={proposals} />
      <Field visit={visit} name="items" label={words.items} hint={words.itemsHint} rows={4} />
    </>
  );
}

function SessionRules({ visit, calling: { kind, limits } }: Props) {
  const { calling: words } = visit.words.sessions;
  const { rules: ofCharter } = visit.community ?? {};
  const toVote = ofCharter?.roomVotes
    ? visit.words.room.needsNotice(describeNotice(visit))
    : hasCouncil(ofCharter) && visit.words.council.meeting.needsNotice(describeNotice(visit, { council: true }));
  if (kind === 'ordinary')
    return (
      <p class="soft">
        {words.ordinary} {toVote}
      </p>
    );
  if (!limits) return null;
  const { notice, presence, voting, effect, every } = limits;
  const { emergency } = words;
  const rules = [
    emergency.notice({ time: formatDuration(visit, notice), isAtOnce: msOfDuration(notice) === 0 }),
    emergency.voters({ share: `${presence.n}/${presence.d}`, time: formatDuration(visit, voting) }),
    emergency.effect({ time: formatDuration(visit, effect) }),
    emergency.every({ time: formatDuration(visit, every) }),
    emergency.fixed,
  ];
  return (
    <Section title={words.rules}>
      <ul class="ways">
        {rules.map((rule) => (
          <li>{rule}</li>
        ))}
      </ul>
    </Section>
  );
}

function StartTimeField({ visit, calling: { kind, limits, away } }: Props) {
  const { say } = visit;
  const { calling: words } = visit.words.sessions;
  const place = cityOfTimeZone(say.timeZone);
  const common = { visit, name: 'beginsAt', label: words.when, type: 'datetime-local' } as const;
  // No minimum time, because somebody who calls a session for right now may submit the form a few minutes later.
  if (kind === 'ordinary' || !limits)
    return <Field {...common} hint={words.whenHint({ place })} value={visit.query['beginsAt']} required />;
  const { until } = away;
  if (until === undefined || until <= visit.now)
    return (
      <Field
        {...common}
        hint={words.soonest({ place, notice: formatDuration(visit, limits.notice) })}
        min={say.local(say.now)}
      />
    );
  // The field has no seconds, so round up to the next minute.
  const earliest = say.local(Math.ceil(Date.parse(until) / MINUTE) * MINUTE);
  return (
    <Field
      {...common}
      hint={`${words.whenHint({ place })} ${words.until({ when: visit.formatDayAndTime(until) })}`}
      value={earliest}
      min={earliest}
      required
    />
  );
}

/** Nothing is preselected unless a proposal settles it, since the answer cannot be changed afterwards. */
function WhoMeetsField({ visit, proposals }: Pick<ListedProps, 'visit' | 'proposals'>) {
  if (!hasCouncil(visit.community?.rules)) return null;
  const { who, bodies } = visit.words.council.meeting;
  const chosen =
    visit.submittedField('body') ?? proposals.find(({ key }) => key === visit.query['proposal'])?.decidedBy;
  return (
    <FieldGroup visit={visit} name="body" label={who}>
      {BODIES.toReversed().map((body) => (
        <RadioOption name="body" option={[body, ...bodies[body]]} checked={body === chosen} required />
      ))}
    </FieldGroup>
  );
}

function CallSessionForm({ visit, calling }: Props) {
  const { calling: words } = visit.words.sessions;
  const { kind, proposals } = calling;
  const urgent = kind === 'emergency' ? proposals.find(({ key }) => key === visit.query['proposal']) : undefined;
  // A date from a poll needs no more typing.
  const title = urgent?.title ?? (visit.query['beginsAt'] && visit.words.sessions.kind.ordinary);
  const poll = visit.submittedField('poll') ?? visit.query['poll'];
  const rhythms = [['', words.once] as const, ...RHYTHMS.map((one) => [one, words.rhythms[one]] as const)];
  return (
    <PostForm action="/sessions" class="proposing">
      <input type="hidden" name="kind" value={kind} />
      {poll && <input type="hidden" name="poll" value={poll} />}
      <PublicNote visit={visit} when="decision" />
      {kind === 'ordinary' && <WhoMeetsField visit={visit} proposals={proposals} />}
      <Field visit={visit} name="title" label={words.title} value={title} required autocomplete="off" />
      <StartTimeField visit={visit} calling={calling} />
      {kind === 'ordinary' && <Select visit={visit} name="repeats" label={words.repeats} options={rhythms} />}
      <Field visit={visit} name="endsAt" type="datetime-local" label={words.ends} hint={words.endsHint} />
      <Field visit={visit} name="place" label={words.place} hint={words.placeHint} value={calling.lastPlace} required />
      {kind === 'emergency' && <Field visit={visit} name="reasons" label={words.reasons} rows={2} />}
      <AgendaFields visit={visit} {...calling} />
      <div class="lead">
        <SessionRules visit={visit} calling={calling} />
        {poll && <p class="soft">{words.closesPoll}</p>}
      </div>
      <div class="acts">
        <button class="btn">{words.act[kind]}</button>
      </div>
    </PostForm>
  );
}

/** Explains why the reader cannot call this session, or returns undefined if they can. */
function whyCannotCallSession(
  { words: { sessions, clauses }, say }: Visit,
  { kind, kinds, proposals, limits, away }: CallSessionData,
): string | undefined {
  const words = sessions.calling;
  if (!kinds.includes(kind))
    return kind === 'ordinary'
      ? words.notYours.ordinary
      : words.notYours.emergency({
          article: articleFor(limits?.conveners ?? []),
          roles: say.list(
            (limits?.conveners ?? []).map((role) => clauses.roles[role]),
            'disjunction',
          ),
        });
  if (kind === 'ordinary') return undefined;
  return away.by === undefined ? (proposals.length === 0 ? words.noneUrgent : undefined) : words.another;
}

export function CallSessionPage({ visit, calling }: Props) {
  const { sessions } = visit.words;
  const { calling: words } = sessions;
  const { kind, kinds } = calling;
  const why = whyCannotCallSession(visit, calling);
  return (
    <>
      <a class="back" href="/sessions">
        {sessions.back}
      </a>
      <h1>
        {words.headline[kind][0]} <b>{words.headline[kind][1]}</b>
      </h1>
      {kind === 'ordinary' && kinds.includes('emergency') && (
        <p class="foot">
          <a href="/sessions/new?kind=emergency">{words.toEmergency}</a>
        </p>
      )}
      {kind === 'emergency' && kinds.includes('ordinary') && (
        <p class="foot">
          <a href="/sessions/new?kind=ordinary">{words.toOrdinary}</a>
        </p>
      )}
      <ErrorSummary
        visit={visit}
        labels={{
          title: words.title,
          beginsAt: words.when,
          endsAt: words.ends,
          place: words.place,
          reasons: words.reasons,
          items: words.items,
        }}
      />
      {why === undefined ? (
        [<CallSessionForm visit={visit} calling={calling} />, !visit.query['proposal'] && calling.starts]
      ) : (
        <>
          {why === words.noneUrgent && calling.starts}
          <p class={why === words.noneUrgent ? 'soft apart' : 'big'}>{why}</p>
          {kind === 'emergency' && (
            <div class="lead proposing">
              <SessionRules visit={visit} calling={calling} />
            </div>
          )}
        </>
      )}
    </>
  );
}

/** The page for changing a session's agenda. `proposals` lists those already on the agenda first. */
export function ReviseAgendaPage({
  visit,
  row,
  proposals,
  governance,
  isPossible,
}: {
  readonly visit: Visit;
  readonly row: SessionRow;
  readonly proposals: readonly ProposalRow[];
  readonly governance: GovernanceTables;
  readonly isPossible: boolean;
}) {
  const { calling: words } = visit.words.sessions;
  const at = `/sessions/${row.key}`;
  const { agenda } = row;
  const numbers = agenda.flatMap((item, index) => ('words' in item ? index + 1 : []));
  const itemLabels = numbers.map((number, index) => [`items.${index}.words`, words.listed.words({ number })]);
  return (
    <>
      <a class="back" href={at}>
        {row.title}
      </a>
      <h1>
        {words.revising[0]} <b>{words.revising[1]}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ items: words.items, ...Object.fromEntries(itemLabels) }} />
      {!isPossible ? (
        <p class="big">{words.fixed}</p>
      ) : (
        <PostForm action={`${at}/agenda`} class="proposing">
          <ConcurrentEditGuard visit={visit} saved={agenda}>
            <ol>
              {agenda.map((item) => (
                <li>{titleOfItem(item, proposals)}</li>
              ))}
            </ol>
          </ConcurrentEditGuard>
          <PublicNote visit={visit} when={publicIfSessionIs(visit, row.key)} />
          <AgendaFields visit={visit} kind="ordinary" proposals={proposals} governance={governance} before={agenda} />
          <div class="acts">
            <button class="btn">{words.save}</button>
          </div>
        </PostForm>
      )}
    </>
  );
}
