// The view of who uploaded each file and what uses it. It decides whether a file can be read, and when it is deleted.
import type { EvidenceEvent, PersonErased } from '#community';
import type { CaseEvent, LotEvent, PhotosEvent } from '#custody';
import type { PollingEvent, ProposalEvent, TableVoteEvent } from '#governance';
import { json, oneOf, temporal, view, type FormatNoticed, type Row, type RowsOf } from '#runtime';
import type { IncidentEvent } from '../incidents/index.ts';
import type { SabotageEvent } from '../sabotage/sabotage.ts';

/**
 * - `removed`: it was taken off a proposal, or that was withdrawn, and nothing else uses it.
 * - `abandoned`: nothing uses it, and everybody who uploaded it was erased. It is about to be deleted.
 */
type FileState = 'open' | 'removed' | 'abandoned' | 'deleted';

const tables = {
  /** Keyed by the file's hash. */
  file: temporal(
    {
      state: oneOf<FileState>(),
      /** Those who have not been erased. */
      uploaders: json<readonly string[]>(),
      /** How many proposals have it attached now. */
      attachments: 'integer',
      wasRemoved: 'boolean',
      /** Whether it was cited, or a vote was called on a text that had it. */
      isKept: 'boolean',
    },
    [['state']],
  ),
  /** The hashes of a proposal's present files, by attachment id. Keyed by proposal. */
  proposal: temporal({ files: json<Readonly<Record<string, string>>>() }),
  /** How many files each person has uploaded. */
  uploader: temporal({ count: 'integer' }),
  /** Keyed by the person and the number of their upload. */
  upload: temporal({ hash: 'text' }),
  /** Has a row while the log is in a format that did not record a file's later uploaders. */
  earlyFormat: temporal({}),
};

type Rows = RowsOf<typeof tables>;
type FileUse = Omit<Row<typeof tables.file.columns>, 'state'>;

const EARLY = 'early';
const FORMAT_WITH_UPLOADERS = 10;

function stateOf({ uploaders, attachments, wasRemoved, isKept }: FileUse): FileState {
  if (isKept || attachments > 0) return 'open';
  if (uploaders.length === 0) return 'abandoned';
  return wasRemoved ? 'removed' : 'open';
}

function changeFile(rows: Rows, hash: string, change: (file: FileUse) => Partial<FileUse>): void {
  const file = rows.file.current(hash);
  if (!file || file.state === 'deleted') return;
  const changed = change(file);
  rows.file.change(hash, { ...changed, state: stateOf({ ...file, ...changed }) });
}

/** Members can read a removed file's hash in the record. Citing it must not bring the file back, unless they have it. */
function mayUse(rows: Rows, hash: string, person: string): boolean {
  const file = rows.file.current(hash);
  if (!file) return false;
  return file.state === 'open' || file.uploaders.includes(person) || rows.earlyFormat.current(EARLY) !== undefined;
}

function keepFile(rows: Rows, hash: string): void {
  if (!rows.file.cell(hash, 'isKept')) changeFile(rows, hash, () => ({ isKept: true }));
}

interface Citing<Data> {
  readonly actor: string;
  readonly data: Data;
}

function keepCited(rows: Rows, hashes: readonly string[], actor: string): void {
  for (const hash of hashes) if (mayUse(rows, hash, actor)) keepFile(rows, hash);
}

const keepEvidence = ({ data, actor }: Citing<{ readonly evidence: readonly string[] }>, rows: Rows): void =>
  keepCited(rows, data.evidence, actor);

const keepScan = ({ data, actor }: Citing<{ readonly scan: string }>, rows: Rows): void =>
  keepCited(rows, [data.scan], actor);

type OfProposal = { readonly data: { readonly proposal: string } };

const listFiles = ({ data }: OfProposal, rows: Rows): string[] =>
  Object.values(rows.proposal.cell(data.proposal, 'files') ?? {});

function keepVotedFiles(event: OfProposal, rows: Rows): void {
  for (const hash of listFiles(event, rows)) keepFile(rows, hash);
}

/** A proposal that has ended cannot be revised, so nobody could take its files off. */
const releaseFiles = (change: Partial<FileUse>) => (event: OfProposal, rows: Rows) => {
  for (const hash of listFiles(event, rows))
    changeFile(rows, hash, ({ attachments }) => ({ attachments: attachments - 1, ...change }));
};

function noteUpload(rows: Rows, hash: string, by: string): void {
  const count = rows.uploader.cell(by, 'count') ?? 0;
  rows.upload.open(`${by}.${count}`, { hash });
  rows.uploader.put(by, { count: count + 1 });
}

type FileEvent =
  | CaseEvent
  | EvidenceEvent
  | FormatNoticed
  | IncidentEvent
  | LotEvent
  | PersonErased
  | PhotosEvent
  | PollingEvent
  | ProposalEvent
  | SabotageEvent
  | TableVoteEvent;

export const fileUsesView = view<FileEvent>()({
  name: 'file-uses',
  version: 2,
  tables,
  project: {
    FormatNoticed({ data }, rows) {
      if (!(data.format >= FORMAT_WITH_UPLOADERS)) rows.earlyFormat.put(EARLY, {});
      else if (rows.earlyFormat.current(EARLY)) rows.earlyFormat.close(EARLY);
    },

    EvidenceFiled({ data: { hash, by } }, rows) {
      rows.file.open(hash, { state: 'open', uploaders: [by], attachments: 0, wasRemoved: false, isKept: false });
      noteUpload(rows, hash, by);
    },
    EvidenceFiledAgain({ data: { hash, by } }, rows) {
      changeFile(rows, hash, ({ uploaders }) => ({ uploaders: [...uploaders, by] }));
      noteUpload(rows, hash, by);
    },
    EvidenceDeleted: ({ data }, rows) => rows.file.change(data.hash, { state: 'deleted' }),

    AttachmentAdded({ data: { proposal, attachment, hash }, actor }, rows) {
      if (!mayUse(rows, hash, actor)) return;
      rows.proposal.put(proposal, { files: { ...rows.proposal.cell(proposal, 'files'), [attachment]: hash } });
      changeFile(rows, hash, ({ attachments }) => ({ attachments: attachments + 1 }));
    },
    AttachmentRemoved({ data: { proposal, attachment } }, rows) {
      const { [attachment]: hash, ...files } = rows.proposal.cell(proposal, 'files') ?? {};
      if (hash === undefined) return;
      rows.proposal.change(proposal, { files });
      changeFile(rows, hash, ({ attachments }) => ({ attachments: attachments - 1, wasRemoved: true }));
    },
    ProposalFrozen: keepVotedFiles,
    CouncilVoteRecorded: keepVotedFiles,
    ProposalWithdrawn: releaseFiles({ wasRemoved: true }),
    ProposalExpired: releaseFiles({}),

    ArrivalPhotosAdded: keepEvidence,
    BatchAgreed: keepScan,
    BatchCorrected: keepScan,
    BatchEntered: keepScan,
    CaseOpened: keepEvidence,
    CaseStatementAdded: keepEvidence,
    CorrectionEntered: keepScan,
    IncidentNoteAdded: keepEvidence,
    OfferAccepted: ({ data, actor }, rows) => keepCited(rows, data.arrival?.evidence ?? [], actor),
    SabotageEvidenceAdded: keepEvidence,
    SabotageReported: keepEvidence,

    PersonErased({ data: { person } }, rows) {
      const count = rows.uploader.cell(person, 'count') ?? 0;
      for (let number = 0; number < count; number += 1) {
        const { hash } = rows.upload.require(`${person}.${number}`);
        changeFile(rows, hash, ({ uploaders }) => ({ uploaders: uploaders.filter((one) => one !== person) }));
      }
    },
  },
});
