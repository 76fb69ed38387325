// Writes and signs a case file.
import { Injectable } from '@nestjs/common';
import { renderToString } from 'preact-render-to-string';
import {
  caseFileRejections,
  caseFileRoster,
  isSummaryTooLong,
  MAX_FILE_BYTES,
  streamCaseFile,
  type Cover,
  type Disclosure,
  type ListedEvidence,
  type Selection,
  type Subject,
} from '#history/case-files';
import { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import { CustodyChains } from '#custody/custody-chain/custody-chain.service.ts';
import { timingOf } from '#custody';
import { readMeetingFacts } from './meeting-facts.ts';
import {
  compressFile,
  Inquiries,
  LogReader,
  createPositionTimeLookup,
  runInSteps,
  type CompressedFile,
  type Download,
} from '#http';
import { defined, instantOf, type Recorded } from '#kernel';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { createEventDescriber } from '../record/sentences.ts';
import { RecordNames } from '../record/record-names.ts';
import type { Visit } from '#web/visit.ts';
import { collectNames, keepLabelsInFindings, labelPeople, withNamesOfFile } from './cover.ts';
import { describeCustody, readCustodyOfFile, withPeopleInCustody } from './custody.ts';
import { renderEntryTable, splitEntries } from './entries.tsx';
import { encloseExhibits, listExhibits, type Enclosure } from './exhibits.ts';
import { CaseFileDocument, withoutEndTags } from './file.page.tsx';
import { CaseFileNames } from './names.ts';
import { describeProposal } from './proposal.ts';
import { buildCaseFileReport } from './report.ts';
import { buildCaseFileTitle, collectSentences } from './wording.ts';

/** For the lines about evidence that a file gains in its list of what is proven. */
const SPARE_BYTES = 4_096;
const IN_FULL = { namesEveryProposal: true };
/** More evidence than this, in bytes, makes a file large. */
const MAX_SMALL_EVIDENCE = 4 * 1024 * 1024;

async function* withPauses(pieces: Iterable<string>, { pause }: Download): AsyncGenerator<string> {
  for (const piece of pieces) {
    yield piece;
    await pause();
  }
}

const toListedEvidence = ({ hash, entry, cleaned, leftOut }: Enclosure): ListedEvidence => ({
  hash,
  position: entry.position,
  ...defined({ cleaned, leftOut }),
});

@Injectable()
export class CaseFileWriter {
  constructor(
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly proofs: Proofs,
    private readonly files: EvidenceFiles,
    private readonly chains: CustodyChains,
  ) {}

  /**
   * With `ofDispute`, the file also encloses as much of the evidence as a verifier can take.
   * @throws Rejection TooMuchForOneFile, TooManyDownloads
   */
  async write(
    reader: Visit,
    subject: Subject,
    selection: Selection,
    ofDispute: Disclosure | undefined,
    download: Download,
  ): Promise<CompressedFile> {
    const { position, say, words } = reader;
    const { entries, hidden, findings } = selection;
    const custody = await readCustodyOfFile(reader, selection, this.chains);
    const isForMember = selection.stated.view === 'member';
    const disclosed = ofDispute && isForMember ? withPeopleInCustody(reader, ofDispute, custody) : ofDispute;
    const minuted = findings.meeting?.text;
    const stated = { ...selection.stated, ...(minuted && (await readMeetingFacts(reader, minuted))) };
    const asking = { by: reader.viewer.person ?? 'case-files', asOf: position };
    const labels = labelPeople(reader, selection, await this.inquiries.answer(caseFileRoster, subject, asking));
    const names = collectNames(reader, await RecordNames.of(reader), findings);
    const called = new CaseFileNames(findings, { names, ...defined({ disclosed }) }, labels, words.caseFiles.people);
    const visit = withNamesOfFile(reader, called);
    const title = await buildCaseFileTitle(visit, subject, selection);
    const timeAt = createPositionTimeLookup(this.log);
    const wording = {
      labels: keepLabelsInFindings(labels, findings),
      ...(await collectSentences(visit, subject, selection, this.chains)),
      ...describeCustody(visit, custody, timeAt),
    };
    const proposal = await describeProposal(visit, subject);
    const tell = await createEventDescriber(visit, IN_FULL);
    // An outside party is not told who its judges are, which "judge 2 founded the community" would give away.
    const nameless = withNamesOfFile(reader, { person: () => words.people.somebody });
    const tellSupport = stated.view === 'limited' ? await createEventDescriber(nameless, IN_FULL) : tell;
    const timing = (event: Recorded) => timingOf(event, (at) => instantOf(timeAt(at)));
    const exhibits = disclosed ? await listExhibits(visit, selection, proposal.attached) : [];
    if (exhibits.reduce((sum, { row }) => sum + (row?.size ?? 0), 0) > MAX_SMALL_EVIDENCE) await download.takeTurn();
    const parts = splitEntries(selection);
    const story = await runInSteps(renderEntryTable(parts.story, { visit, tell, timing }), download.pause);
    const support = await runInSteps(
      renderEntryTable(parts.support, { visit, tell: tellSupport, timing }),
      download.pause,
    );
    const excerpt = await this.proofs.createExcerpt(entries.map((entry) => entry.position));

    const compose = (enclosures: readonly Enclosure[]) => {
      const cover: Cover = {
        ...subject,
        title,
        position,
        at: visit.now,
        timeZone: say.timeZone,
        names,
        ...(disclosed && { disclosed: { ...disclosed, evidence: enclosures.map(toListedEvidence) } }),
        wording,
        hidden,
        stated,
      };
      const summary = { ...cover, shown: entries.length, findings };
      if (isSummaryTooLong(summary)) throw caseFileRejections.TooMuchForOneFile();
      const report = buildCaseFileReport(summary, say.language);
      const page = renderToString(
        CaseFileDocument({
          visit,
          story,
          support,
          report,
          hasNames: !!disclosed,
          enclosures,
          ...proposal,
        }),
      );
      const contents = enclosures.flatMap(({ content }) => content?.bytes ?? []);
      const sign = (text: string) => this.proofs.signText(text);
      return compressFile(
        withPauses(streamCaseFile(withoutEndTags(page), { ...cover, ...excerpt }, sign, contents), download),
      );
    };

    const withoutEvidence = await compose(exhibits.map((exhibit) => ({ ...exhibit, leftOut: 'tooLarge' })));
    if (withoutEvidence.length > MAX_FILE_BYTES) throw caseFileRejections.TooMuchForOneFile();
    if (exhibits.length === 0) return withoutEvidence;
    return compose(await encloseExhibits(this.files, exhibits, MAX_FILE_BYTES - withoutEvidence.length - SPARE_BYTES));
  }
}
