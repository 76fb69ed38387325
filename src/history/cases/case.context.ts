// Loads the state that the decisions in case.handlers.ts need.
import { charter, CHARTER_STREAM, evidenceStream, loadViewer } from '#community';
import {
  broughtView,
  caseStream,
  correctionsView,
  docketStream,
  remediesFold,
  remediesStream,
  salesView,
} from '#custody';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { evidenceFilerFold, type Speaker } from './case.decider.ts';
import { docketFold, type Case } from './case.ts';
import { listLeftOutOfDraw } from './cases.queries.ts';
import { casesView } from './cases.view.ts';
import { listFormerHolders } from './former-holders.ts';
import { findLastAmountChange, findLastSaleChange } from './later-changes.ts';
import { loadCaseMatter, type Matter, type NamedSubject } from './matter.ts';
import { isOurPartyInLog, findPartySpokenFor, findStanding, type Standing } from './sides.ts';

export const caseStreamForCommand = (command: { readonly case: string }): string => caseStream(command.case);

/**
 * Loads the docket stream, which tracks the latest case about a subject. Closing a case also writes to that stream, and
 * an event may only be written to streams that were loaded.
 */
export function loadDocketStream(state: Case, load: Load): object {
  if (state.status !== 'absent') load(docketFold, docketStream(state));
  return {};
}

/** Opening or closing a remedy also writes to its lot's stream of remedies, which must be loaded for that. */
export function loadRemediesStream(state: Case, load: Load): object {
  if (state.status !== 'absent' && state.lot !== undefined) load(remediesFold, remediesStream(state.lot));
  return {};
}

/** What the cases about a subject, up to the one that opened at `position`, mean for its draw. */
export const loadEarlierCases = (subject: string, position: number, load: Load) =>
  load.closedSet(casesView, position, (tables) => ({
    steppedAsideBefore: listLeftOutOfDraw(tables, subject),
    earlierComplainants: [...tables.case.scan({ subject })].map(({ by }) => by),
  }));

/** As known at `position`, so that what is entered during a case does not change its draw. */
export const loadFormerHolders = (matter: Matter, position: number, load: Load, { now }: Act) =>
  listFormerHolders(matter, (view) => load.closedSet(view, position, (tables) => tables), load, now);

async function loadStanding(matter: Matter, load: Load, { actor, now }: Act): Promise<Standing | undefined> {
  const ours = load(charter, CHARTER_STREAM);
  if (ours.status === 'absent') return undefined;
  const bringer =
    matter.about === 'lot'
      ? await load.closedSet(broughtView, load.positionAt(now), (tables) => tables.load.get(matter.subject)?.member)
      : undefined;
  return findStanding(loadViewer(actor, load, now), { ...matter, bringer }, ours.community, isOurPartyInLog(load));
}

/** What the actor would open a case about, and for whom. */
export async function loadComplaint(named: NamedSubject, load: Load, act: Act) {
  const matter = loadCaseMatter(named, load);
  const standing = matter && (await loadStanding(matter, load, act));
  return { standing, matter: standing?.isLoad ? loadCaseMatter({ lot: named.lot, isLoad: true }, load) : matter };
}

/** The log position of the last change to what the case is about. 0 if a change allows no second case. */
export async function loadLastChange({ about, subject, isLoad, happenedAt }: Matter, load: Load, { now }: Act) {
  if (about !== 'handover') return about === 'lot' && !isLoad ? happenedAt : 0;
  const position = load.positionAt(now);
  return Math.max(
    await load.closedSet(correctionsView, position, (tables) => findLastAmountChange(tables, subject)),
    await load.closedSet(salesView, position, (tables) => findLastSaleChange(tables, subject)),
  );
}

export const loadSpeaker = (evidence: readonly string[], load: Load, { actor, now }: Act): Speaker => ({
  isMember: loadViewer(actor, load, now).member,
  filers: evidence.map((hash) => load(evidenceFilerFold, evidenceStream(hash))),
});

export function loadStatementContext(state: Case, evidence: readonly string[], load: Load, act: Act) {
  const parties = state.status === 'absent' ? [] : state.parties;
  const side = findPartySpokenFor(loadViewer(act.actor, load, act.now), parties, isOurPartyInLog(load));
  return { ...loadSpeaker(evidence, load, act), side };
}
