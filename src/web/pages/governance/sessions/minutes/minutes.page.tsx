import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { CheckRecordsLink, RecordVoteLink } from '../../council-table/on-meeting.tsx';
import { composeMinutesMessage, ShareSection } from '../../proposals/share.tsx';
import type { RoomTables } from '#governance/room/room.queries.ts';
import type { Passage } from '#governance/sessions/paper/line.ts';
import type { Paper, Part } from '#governance/sessions/paper/paper.ts';
import { mayWriteMinutes } from '#governance/sessions/possible.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';
import { PaperFoot, PaperHead } from '../paper.tsx';
import { WhatFollows } from '../series.page.tsx';
import { Lines } from './lines.tsx';
import { readsCommunity } from '#kernel';
import { UserTitle } from '#web/kit/written.tsx';

interface Props {
  readonly visit: Visit;
  readonly row: SessionRow;
  readonly tables: SessionTables;
  readonly room: RoomTables;
  /** Undefined if the session has no minutes. */
  readonly paper: Paper | undefined;
  /** This page's public URL. */
  readonly address: string;
  /** The community's public key, with which a case file is checked. */
  readonly publicKey: string;
}

function PassageOfMinutes({ visit, row, passage }: Props & { readonly passage: Passage }) {
  const { title, number, proposal, lines } = passage;
  return (
    <li class={number === undefined ? 'unnumbered' : undefined}>
      {title !== undefined && (
        <h3>{proposal === undefined ? title : <a href={visit.to(`/proposals/${proposal}`)}>{title}</a>}</h3>
      )}
      <Lines visit={visit} session={row.key} lines={lines} />
    </li>
  );
}

function PartOfMinutes({ part: { kind, heading, passages }, ...props }: Props & { readonly part: Part }) {
  const [first] = passages;
  const content =
    first && passages.length === 1 && first.title === undefined ? (
      <Lines visit={props.visit} session={props.row.key} lines={first.lines} />
    ) : (
      <ol class="news agenda">
        {passages.map((passage) => (
          <PassageOfMinutes {...props} passage={passage} />
        ))}
      </ol>
    );
  if (kind === 'course') return <div class="course">{content}</div>;
  return kind === 'corrections' ? (
    <section class="fold no-print">
      <details>
        <summary>{heading}</summary>
        {content}
      </details>
    </section>
  ) : (
    <Section class={`long of-${kind}`} title={heading} id={kind}>
      {content}
    </Section>
  );
}

function MinutesActions({ visit, row, tables, room }: Props) {
  const { viewer, community, isPast } = visit;
  const { sessions, minutes: words } = visit.words;
  const at = `/sessions/${row.key}`;
  const mayWrite =
    !isPast && row.state === 'closed' && community && mayWriteMinutes(tables, viewer, community.rules, row);
  const add = row.council ? visit.words.councilTable.giveTask.title : words.add;
  const [href, label] = row.enteredAt !== null ? [`${at}/agreements`, add] : [at, words.correctMinutes];
  return (
    <>
      <CheckRecordsLink visit={visit} tables={room} meeting={row} />
      <PrintButton text={sessions.print} />
      {row.agenda.length === 0 && <RecordVoteLink visit={visit} tables={room} meeting={row} />}
      {mayWrite && (
        <ButtonLink variant="secondary" href={href}>
          {label}
        </ButtonLink>
      )}
      {viewer.member && !isPast && (
        <ButtonLink variant="secondary" href={`${at}/objections`}>
          {words.object.act}
        </ButtonLink>
      )}
      <More visit={visit}>
        {mayWrite && <a href={`${at}/attendance`}>{words.attendance.title}</a>}
        {mayWrite && <a href={`${at}/title`}>{words.retitle.title}</a>}
        {mayWrite && row.enteredAt !== null && visit.actsAs('steward') && (
          <a href={`${at}/secretary`}>{words.secretary.act}</a>
        )}
        {readsCommunity(viewer) && <CaseFileLink visit={visit} kind="meeting" id={row.key} />}
      </More>
    </>
  );
}

export function MinutesPage(props: Props) {
  const { visit, row, tables, paper, address, publicKey } = props;
  const { minutes: words, seeAgenda } = visit.words.sessions;
  return (
    <div class="paper minutes">
      <PaperHead visit={visit} what={words.title} />
      {row.enteredAt === null && (
        <a class="back" href={visit.to(`/sessions/${row.key}`)}>
          {seeAgenda}
        </a>
      )}
      <Headline actions={paper && <MinutesActions {...props} />}>
        <span class="no-print">{words.title}: </span>
        <b>
          <UserTitle>{row.title}</UserTitle>
        </b>
      </Headline>
      <ErrorSummary visit={visit} />
      <p class="big">
        {paper?.held ?? words.none}
        <br />
        {paper?.place}
      </p>
      {paper?.parts.map((part) => (
        <PartOfMinutes {...props} part={part} />
      ))}
      <ShareSection visit={visit} message={paper && composeMinutesMessage(visit, paper, address)} />
      <WhatFollows visit={visit} tables={tables} row={row} />
      {row.state === 'closed' && (
        <div class="on-paper signed">
          <p>{`${row.title}, ${paper?.held}`}</p>
          <p class="signing">
            <span>{words.chair}</span>
            <span>{words.writer}</span>
          </p>
        </div>
      )}
      <PaperFoot visit={visit} address={address} publicKey={publicKey} />
    </div>
  );
}
