import { ErrorSummary } from '#web/kit/form.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { compareNames } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { PrintedKeyAndCheckpoint, type KeyAndCheckpoint } from '#history/proofs/pages/key-and-checkpoint.tsx';
import type { Visit } from '#web/visit.ts';
import type { Entry, Minutes } from '../../minutes/minutes.inquiry.ts';
import { describeMinutedEvent, tellersIn } from '../../record.ts';
import type { AgreementTerms } from '../../minutes/minutes.events.ts';
import { agreementsOf, agreementsUnder, type AgreementRow } from '../../minutes/minutes.queries.ts';
import { mayWriteMinutes } from '../../possible.ts';
import type { SessionRow, SessionTables } from '../../sessions.queries.ts';
import { WhatFollows } from '../series.page.tsx';
import { Agreed, describeTask } from './agreed.tsx';
import { ProtocolLink } from './agreement.page.tsx';
import { ApprovalStatus, EnteredAfterwards } from './approval.tsx';
import { PaperFoot, PaperHead } from '../paper.tsx';

/** An item in the minutes: either from the agenda, or decided outside it. */
export interface MinutesItem {
  readonly title: string;
  readonly proposal?: string;
  readonly note?: string;
  readonly agreements?: readonly AgreementRow[];
  readonly entries: readonly Entry[];
}

interface MinutesPageData {
  readonly row: SessionRow;
  readonly tables: SessionTables;
  /** undefined if the session was never opened, or was entered afterwards. */
  readonly minutes: Minutes | undefined;
  readonly agenda: readonly MinutesItem[];
  readonly besides: readonly MinutesItem[];
  readonly address: string;
  readonly seal: KeyAndCheckpoint;
}

interface Props {
  readonly visit: Visit;
  readonly seen: MinutesPageData;
}

type HeldProps = Props & { readonly minutes: Minutes };

/** Lists the items with their outcomes. */
function MinutesItems({
  visit,
  dealt,
  day,
}: {
  readonly visit: Visit;
  readonly dealt: readonly MinutesItem[];
  readonly day: string;
}) {
  const { say } = visit;
  const { minutes, hands } = visit.words.sessions;
  return dealt.map(({ title, proposal, note, agreements = [], entries }) => (
    <li>
      {proposal === undefined ? <b>{title}</b> : <a href={visit.to(`/proposals/${proposal}`)}>{title}</a>}
      {note !== undefined && <UserText class="noted">{note}</UserText>}
      <Agreed visit={visit} rows={agreements} />
      {entries.length > 0 && (
        <ul class="deeds">
          {entries.map(({ position, time, what }) => (
            <li>
              {say.day(time) === day ? say.time(time) : say.dayAndTime(time)}{' '}
              <b>{describeMinutedEvent(say.language, what)}</b>{' '}
              {tellersIn(what).length > 0 &&
                visit.viewer.member &&
                `${hands.tellers({ names: say.list(tellersIn(what).map((one) => visit.name(one))) })} `}
              <small>{minutes.entry({ entry: say.number(position) })}</small>
            </li>
          ))}
        </ul>
      )}
    </li>
  ));
}

function SessionTimeAndPlace({ visit, seen: { row }, minutes: { opened, closed } }: HeldProps) {
  const { say } = visit;
  const { minutes: words } = visit.words.sessions;
  const isOneDay = closed !== undefined && say.day(opened.time) === say.day(closed.time);
  const names = [
    words.openedBy({ name: visit.name(opened.by) }),
    ...(closed?.by === undefined ? [] : [words.closedBy({ name: visit.name(closed.by) })]),
  ];
  return (
    <>
      <p class="big">
        {say.full(opened.time)},{' '}
        {closed
          ? words.lasted({
              start: say.time(opened.time),
              end: isOneDay ? say.time(closed.time) : say.dayAndTime(closed.time),
            })
          : words.since({ from: say.time(opened.time) })}
        <br />
        {row.place}
      </p>
      {!closed && (
        <p>
          <b>{words.soFar}</b>
        </p>
      )}
      <p class="soft">{say.list(names)}</p>
    </>
  );
}

function AttendeesSection({ visit, present }: { readonly visit: Visit } & Pick<Minutes, 'present'>) {
  const { say } = visit;
  const { minutes } = visit.words.sessions;
  const names = present.flatMap((person) => visit.nameOf(person) ?? []).toSorted(compareNames);
  return (
    <Section title={minutes.present}>
      <p>{present.length === 0 ? minutes.nobody : minutes.counted({ count: present.length })}</p>
      {names.length > 0 && <p>{say.list(names)}</p>}
    </Section>
  );
}

/** What was changed or struck out, and what was added after the session. */
function Corrections({ visit, seen: { row, tables } }: Props) {
  const words = visit.words.minutes.corrections;
  const rows = [...tables.correction.scan({ session: row.key })];
  const describe = (terms: AgreementTerms | null) =>
    terms ? [terms.text, describeTask(visit, terms)].filter(Boolean).join(' · ') : undefined;
  return rows.length === 0 ? null : (
    <section class="fold no-print">
      <details>
        <summary>{words.title({ count: rows.length })}</summary>
        <ul class="news">
          {rows.map(({ by, at, before, after }) => (
            <li>
              <b>{`${visit.capitalisedName(by)}, ${visit.say.dayAndTime(at)}`}</b>
              <UserText>{words.change({ before: describe(before), after: describe(after) })}</UserText>
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}

function HeldMinutes({ visit, seen, minutes }: HeldProps) {
  const { sessions } = visit.words;
  const { row, tables, besides } = seen;
  const agreements = agreementsUnder(tables, row, undefined);
  const other = agreements.length > 0 ? [{ title: visit.words.minutes.other, agreements, entries: [] }] : [];
  const agenda = [...seen.agenda, ...other];
  const day = visit.say.day(minutes.opened.time);
  return (
    <>
      <SessionTimeAndPlace visit={visit} seen={seen} minutes={minutes} />
      <WhatFollows visit={visit} tables={tables} row={row} />
      <div class="two">
        <div>
          <Section class="long" title={sessions.agenda}>
            {agenda.length === 0 ? (
              <p>{sessions.minutes.nothing}</p>
            ) : (
              <ol class="news agenda">
                <MinutesItems visit={visit} dealt={agenda} day={day} />
              </ol>
            )}
          </Section>
          {besides.length > 0 && (
            <Section class="long" title={sessions.minutes.besides}>
              <ul class="news">
                <MinutesItems visit={visit} dealt={besides} day={day} />
              </ul>
            </Section>
          )}
        </div>
        <AttendeesSection visit={visit} present={minutes.present} />
      </div>
    </>
  );
}

/** A session that was entered afterwards has only its day and its agreements. */
function EnteredMinutes({ visit, seen: { row, tables } }: Props) {
  const words = visit.words.minutes;
  return (
    <>
      <p class="big">{[visit.say.full(row.beginsAt), row.place].filter(Boolean).join(', ')}</p>
      <EnteredAfterwards visit={visit} row={row} />
      <Section class="long lead" title={words.all.title}>
        <p class="soft">{words.all.means}</p>
        <ul class="news last-time">
          {agreementsOf(tables, row.key).map((one) => (
            <li>
              <Agreed visit={visit} rows={[one]} />
              {one.state === 'standing' && visit.viewer.member && !visit.isPast && (
                <ProtocolLink visit={visit} row={one} />
              )}
            </li>
          ))}
        </ul>
      </Section>
    </>
  );
}

export function MinutesPage({ visit, seen }: Props) {
  const { viewer, community, isPast } = visit;
  const { sessions, minutes: words } = visit.words;
  const { row, tables, minutes, address, seal } = seen;
  const status = tables.minutes.get(row.key);
  const isEntered = row.enteredAt !== null;
  const mayCorrect =
    row.state === 'closed' && !isPast && community && mayWriteMinutes(tables, viewer, community.rules, row);
  const at = `/sessions/${row.key}`;
  return (
    <div class="paper">
      <PaperHead visit={visit} what={sessions.minutes.title} />
      <Headline
        actions={
          <>
            {status && <PrintButton text={visit.words.sessions.print} />}
            {mayCorrect && isEntered && <a href={`${at}/agreements`}>{words.add}</a>}
            {!isEntered && <a href={visit.to(at)}>{mayCorrect ? words.correctMinutes : sessions.seeAgenda}</a>}
          </>
        }
      >
        {sessions.minutes.of} <b>{row.title}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {!status && <p class="big">{sessions.minutes.none}</p>}
      {minutes && <HeldMinutes visit={visit} seen={seen} minutes={minutes} />}
      {isEntered && <EnteredMinutes visit={visit} seen={seen} />}
      {status && status.state !== 'open' && (
        <Section class="last-time" title={words.approval.title}>
          <ApprovalStatus visit={visit} tables={tables} session={row.key} />
        </Section>
      )}
      <Corrections visit={visit} seen={seen} />
      {minutes?.closed && (
        <p class="on-paper signing">
          <span>{sessions.minutes.chair}</span>
          <span>{sessions.minutes.writer}</span>
        </p>
      )}
      <PrintedKeyAndCheckpoint visit={visit} seal={seal} />
      <PaperFoot visit={visit} address={address} />
    </div>
  );
}
