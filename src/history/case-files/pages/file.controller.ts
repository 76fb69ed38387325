// Generates a case file on request, containing only what the requester may currently read.
import { Controller } from '@nestjs/common';
import { renderToString } from 'preact-render-to-string';
import type { CaseEvent } from '../../cases/index.ts';
import {
  caseFileEntries,
  FILE_KINDS,
  signCaseFile,
  type Cover,
  type Findings,
  type Selection,
  type Subject,
} from '../index.ts';
import { timingOf } from '#custody';
import { findVisibleProposal, regenerateTitles, type Measure, type ProposalRow } from '#governance';
import { Html, Inquiries, LogReader, notFound, createPositionTimeLookup } from '#http';
import { instantOf, isUuid, type Recorded } from '#kernel';
import { Proofs } from '../../proofs/proofs.service.ts';
import { describeMeasureEffects } from '#governance/proposals/pages/effect.ts';
import { isStatement } from '#governance/proposals/pages/state.ts';
import { createEventDescriber } from '../../record/pages/sentences.ts';
import { shortId, RecordNames } from '../../record/pages/record-names.ts';
import { Page, Visiting } from '#web/routing.ts';
import { Visit } from '#web/visit.ts';
import { CaseFileDocument, withoutEndTags } from './file.page.tsx';
import { buildCaseFileReport } from './report.ts';

type Opened = Extract<CaseEvent, { type: 'CaseOpened' }>['data'];

function subjectFromPath({ params: { kind: asked, id } }: Visit, things: RecordNames): Subject | undefined {
  const kind = FILE_KINDS.find((one) => one === asked);
  if (kind === undefined || !isUuid(id)) return undefined;
  if (kind === 'vote') return things.proposalLink(id) && { kind, id };
  if (kind !== 'handover') return { kind, id };
  const lot = things.transferRow(id)?.lot;
  return lot === undefined ? undefined : { kind, id, lot };
}

function buildCaseFileTitle(
  { words }: Visit,
  things: RecordNames,
  { kind, id }: Subject,
  { findings, entries }: Selection,
): string {
  const { titles } = words.caseFiles;
  if (kind === 'vote') return titles.vote({ proposal: things.proposalLink(id)?.text ?? shortId(id) });
  const { handover, refusal } = findings;
  const opened = entries.find(({ type }) => type === 'CaseOpened')?.data as Opened | undefined;
  function describeSubject(): string {
    if (handover)
      return titles.handover({
        material: things.material(handover.material),
        giver: things.displayName(handover.from),
        receiver: things.displayName(handover.to),
      });
    if (refusal)
      return titles.refusal({ material: things.material(refusal.material), party: things.displayName(refusal.party) });
    if (opened?.about === 'refusal')
      return titles.refusal({ material: things.material(opened.material), party: things.displayName(opened.party) });
    return titles.lot({ number: things.lot(opened?.lot ?? id).text });
  }
  return opened ? titles.case({ matter: describeSubject() }) : describeSubject();
}

function collectNames({ lot, handover, refusal }: Findings, things: RecordNames): Cover['names'] {
  const toIdNamePairs = (ids: readonly (string | undefined)[], name: (id: string) => string) =>
    ids.filter((id) => id !== undefined).map((id) => [id, name(id)] as const);
  const parties = [lot?.held?.owner, lot?.held?.custodian, handover?.from, handover?.to, refusal?.party];
  return Object.fromEntries([
    ...toIdNamePairs(parties, (id) => things.displayName(id)),
    ...toIdNamePairs([lot?.held?.material, handover?.material, refusal?.material], things.material),
  ]);
}

function describeProposalEffect(visit: Visit, things: RecordNames, row: ProposalRow): readonly string[] {
  const measure = regenerateTitles(row, shortId, visit.say.language).measure as Measure;
  if (isStatement(measure)) return [visit.words.decisions.nothingElse];
  return describeMeasureEffects(
    visit.withNames((id) => things.displayName(id)),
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
    const { position, say } = visit;
    const { isInvolvedIn, ...viewer } = visit.viewer;
    const things = await RecordNames.of(visit, true);
    const throwNotFound = () => notFound('case file', visit.path);
    const subject = subjectFromPath(visit, things) ?? throwNotFound();
    const asking = { by: viewer.person ?? 'case-files', asOf: position };
    const request = { subject, viewer, isInvolved: isInvolvedIn?.(subject.id) ?? false };
    const selection = (await this.inquiries.answer(caseFileEntries, request, asking)) ?? throwNotFound();
    const { entries, hidden, stated, findings } = selection;
    const cover: Cover = {
      ...subject,
      title: buildCaseFileTitle(visit, things, subject, selection),
      position,
      at: visit.now,
      timeZone: say.timeZone,
      names: collectNames(findings, things),
      hidden,
      stated,
    };
    const report = buildCaseFileReport({ ...cover, shown: entries.length, findings }, say.language);
    const vote = subject.kind === 'vote' ? findVisibleProposal(things.governance, visit.viewer, subject.id) : undefined;
    const proposal = { question: vote?.prose, effect: vote ? describeProposalEffect(visit, things, vote) : [] };
    const tell = await createEventDescriber(visit, { anonymous: true });
    const findLateEntryTiming = (event: Recorded) =>
      timingOf(event, (at) => instantOf(createPositionTimeLookup(this.log)(at)));
    const page = withoutEndTags(
      renderToString(CaseFileDocument({ visit, tell, timing: findLateEntryTiming, selection, report, ...proposal })),
    );
    const excerpt = await this.proofs.createExcerpt(entries.map((entry) => entry.position));
    const file = signCaseFile(page, { ...cover, ...excerpt }, (text) => this.proofs.signText(text));
    return new Html(file, 200, `case-file-${subject.kind}-${shortId(subject.id)}.html`);
  }
}
