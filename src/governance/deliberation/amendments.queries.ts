// Queries for amendments. Only admitted texts can be amended, so whoever may read the proposal may read them.
import {
  mapPage,
  toPageOptions,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
  type Secrets,
} from '#runtime';
import type { AmendmentState, amendmentsView } from './amendments.view.ts';
import type { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { diffTexts, type Comparable, type Difference } from './text-diff.ts';
import { textKey } from './texts.view.ts';
import type { TextTables } from './texts.queries.ts';

type T = typeof amendmentsView.tables;
export type AmendmentTables = ReaderOf<T>;
type AmendmentRow = Read<T['amendment']['columns']>;
type Proposals = Pick<ReaderOf<(typeof protocolStatusView)['tables']>, 'proposal'>;

export const AMENDMENT_STATES = ['open', 'withdrawn', 'rejected', 'accepted', 'lapsed'] as const satisfies readonly (
  | AmendmentState
  | 'lapsed'
)[];

export type AmendmentShown = Omit<AmendmentRow, 'state'> & { readonly state: (typeof AMENDMENT_STATES)[number] };
export type AmendmentPage = AmendmentShown & Difference;

/** An amendment is open while the proposal is in deliberation and still has the revision that it amends. */
const isOpen = ({ proposal }: Proposals, row: AmendmentRow): boolean => {
  const of = proposal.get(row.proposal);
  return row.state === 'open' && of?.state === 'deliberation' && of.textRevision === row.against;
};

export const hasOpenAmendment = ({ amendment }: AmendmentTables, proposals: Proposals, proposal: string): boolean =>
  [...amendment.scan({ proposal, state: 'open' })].some((row) => isOpen(proposals, row));

function toAmendmentShown(proposals: Proposals, secrets: Pick<Secrets, 'open'>, row: AmendmentRow): AmendmentShown {
  const reason = row.reason === null ? null : (secrets.open(row.reason) ?? null);
  const state = row.state === 'open' && !isOpen(proposals, row) ? 'lapsed' : row.state;
  return { ...row, state, reason };
}

interface Named {
  readonly proposal: string;
  readonly amendment: string;
}

/** Lists a proposal's amendments, oldest first. */
export function listAmendments(
  { amendment }: AmendmentTables,
  proposals: Proposals,
  secrets: Pick<Secrets, 'open'>,
  proposal: string,
  page: RequestedPage,
): Page<AmendmentShown> {
  return mapPage(amendment.list({ where: { proposal }, ...toPageOptions(page) }), (row) =>
    toAmendmentShown(proposals, secrets, row),
  );
}

export function findAmendment(
  { amendment }: AmendmentTables,
  proposals: Proposals,
  secrets: Pick<Secrets, 'open'>,
  { proposal, amendment: id }: Named,
): AmendmentShown | undefined {
  const row = amendment.get(id);
  return row?.proposal === proposal ? toAmendmentShown(proposals, secrets, row) : undefined;
}

/** Finds an amendment and compares it with the revision that it amends. */
export function findAmendmentWithDiff(
  { amendment }: AmendmentTables,
  proposals: Proposals,
  { revision }: TextTables,
  secrets: Pick<Secrets, 'open'>,
  { proposal, amendment: id }: Named,
): AmendmentPage | undefined {
  const row = amendment.get(id);
  const before = row && revision.get(textKey(proposal, row.against));
  if (row?.proposal !== proposal || !before) return undefined;
  // Attachments are left out, because an amendment keeps them.
  const toComparable = ({
    title,
    prose,
    topic,
    privacy,
    decidedBy,
    requires,
    measure,
  }: typeof row | typeof before): Comparable => ({ title, prose, topic, privacy, decidedBy, requires, does: measure });
  return {
    ...toAmendmentShown(proposals, secrets, row),
    ...diffTexts(toComparable(before), toComparable(row), [`revision ${row.against}`, 'amendment']),
  };
}

/** An amendment that is waiting for the proposer's answer. */
export interface AwaitedAmendment {
  readonly proposal: string;
  readonly amendment: string;
  readonly title: string;
}

/** The amendments that a proposer still has to accept or reject. */
export function amendmentsAwaiting(
  { amendment }: AmendmentTables,
  proposals: Proposals,
  proposer: string,
  limit: number,
): AwaitedAmendment[] {
  const waiting: AwaitedAmendment[] = [];
  for (const own of proposals.proposal.scan({ proposer, state: 'deliberation' })) {
    for (const row of amendment.scan({ proposal: own.key, state: 'open' })) {
      if (isOpen(proposals, row) && waiting.push({ proposal: own.key, amendment: row.key, title: row.title }) === limit)
        return waiting;
    }
  }
  return waiting;
}
