// Generates a case file on request, containing only what the requester may currently read.
import { Controller } from '@nestjs/common';
import { renderToString } from 'preact-render-to-string';
import type { CaseEvent } from '../../cases/index.ts';
import {
  caseFileEntries,
  FILE_KINDS,
  sealedFile,
  type Cover,
  type Findings,
  type Selection,
  type Subject,
} from '../index.ts';
import { timingOf } from '#custody/ledger';
import { proposalFor, retitled, type Measure, type ProposalRow } from '#governance';
import { Html, Inquiries, LogReader, notFound, timeOfPosition } from '#http';
import { instantOf, isUuid, type Recorded } from '#kernel';
import { Proofs } from '../../proofs/services/index.ts';
import { saysOf } from '#governance/proposals/pages/effect.ts';
import { isStatement } from '#governance/proposals/pages/state.ts';
import { tellerFor } from '../../record/pages/sentences.ts';
import { shortId, Things } from '../../record/pages/things.ts';
import { Page, Visiting } from '#web/routing.ts';
import { Visit } from '#web/visit.ts';
import { CaseFile, withoutEndTags } from './file.page.tsx';
import { reportOf } from './report.ts';

type Opened = Extract<CaseEvent, { type: 'CaseOpened' }>['data'];

function subjectOf({ params: { kind: asked, id } }: Visit, things: Things): Subject | undefined {
  const kind = FILE_KINDS.find((one) => one === asked);
  if (kind === undefined || !isUuid(id)) return undefined;
  if (kind === 'vote') return things.proposal(id) && { kind, id };
  if (kind !== 'handover') return { kind, id };
  const lot = things.transferRow(id)?.lot;
  return lot === undefined ? undefined : { kind, id, lot };
}

function titleOf({ words }: Visit, things: Things, { kind, id }: Subject, { findings, entries }: Selection): string {
  const { titles } = words.caseFiles;
  if (kind === 'vote') return titles.vote(things.proposal(id)?.text ?? shortId(id));
  const { handover, refusal } = findings;
  const opened = entries.find(({ type }) => type === 'CaseOpened')?.data as Opened | undefined;
  function matter(): string {
    if (handover)
      return titles.handover(things.material(handover.material), things.name(handover.from), things.name(handover.to));
    if (refusal) return titles.refusal(things.material(refusal.material), things.name(refusal.party));
    if (opened?.about === 'refusal') return titles.refusal(things.material(opened.material), things.name(opened.party));
    return titles.lot(things.lot(opened?.lot ?? id).text);
  }
  return opened ? titles.case(matter()) : matter();
}

function namesIn({ lot, handover, refusal }: Findings, things: Things): Cover['names'] {
  const named = (ids: readonly (string | undefined)[], name: (id: string) => string) =>
    ids.filter((id) => id !== undefined).map((id) => [id, name(id)] as const);
  const parties = [lot?.held?.owner, lot?.held?.custodian, handover?.from, handover?.to, refusal?.party];
  return Object.fromEntries([
    ...named(parties, (id) => things.name(id)),
    ...named([lot?.held?.material, handover?.material, refusal?.material], things.material),
  ]);
}

function effectOf(visit: Visit, things: Things, row: ProposalRow): readonly string[] {
  const measure = retitled(row, shortId, visit.say.language).measure as Measure;
  if (isStatement(measure)) return [visit.words.decisions.nothingElse];
  return saysOf(
    visit.naming((id) => things.name(id)),
    measure,
    things.governance,
  );
}

@Controller()
export class CaseFilePages {
  constructor(
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly proofs: Proofs,
  ) {}

  /** Served as a download, because a browser rewrites a page when saving it, which would break the signature. */
  @Page('case-files/:kind/:id')
  async download(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, position, say } = visit;
    const things = await Things.of(visit, true);
    const missing = () => notFound('case file', visit.path);
    const subject = subjectOf(visit, things) ?? missing();
    const asking = { by: viewer.person ?? 'case-files', asOf: position };
    const selection = (await this.inquiries.answer(caseFileEntries, { subject, viewer }, asking)) ?? missing();
    const { entries, hidden, stated, findings } = selection;
    const cover: Cover = {
      ...subject,
      title: titleOf(visit, things, subject, selection),
      position,
      at: visit.now,
      timeZone: say.timeZone,
      names: namesIn(findings, things),
      hidden,
      stated,
    };
    const report = reportOf({ ...cover, shown: entries.length, findings }, say.language);
    const vote = subject.kind === 'vote' ? proposalFor(things.governance, viewer, subject.id) : undefined;
    const proposal = { question: vote?.prose, effect: vote ? effectOf(visit, things, vote) : [] };
    const tell = await tellerFor(visit, { anonymous: true });
    const timing = (event: Recorded) => timingOf(event, (at) => instantOf(timeOfPosition(this.log)(at)));
    const page = withoutEndTags(renderToString(CaseFile({ visit, tell, timing, selection, report, ...proposal })));
    const excerpt = await this.proofs.excerpt(entries.map((entry) => entry.position));
    const file = sealedFile(page, { ...cover, ...excerpt }, (text) => this.proofs.note(text));
    return new Html(file, 200, `case-file-${subject.kind}-${shortId(subject.id)}.html`);
  }
}
