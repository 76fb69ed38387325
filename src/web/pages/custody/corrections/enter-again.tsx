// Offers to enter a load again after it has been struck out, as when it had the wrong material.
import type { VNode } from 'preact';
import { findLotUnchecked, materialCustodyView, viewerActsFor, type LotRow } from '#custody';
import { defined, inBaseUnit, massOf } from '#kernel';
import { formatExactNumber } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { broughtView, type BroughtTables, type LoadRow } from '#custody/brought/brought.view.ts';
import { isCommunityOrFacility } from '../recorded-handovers/handover-options.ts';
import type { CorrectionRow } from '#custody/corrections';

/** The yard's form, with the load's day, amount, origin and place, but no material. */
function takeInPath(visit: Visit, { was, custodian }: CorrectionRow, load: LoadRow, lot: LotRow): string {
  const { amount, unit } = massOf(was) ?? was;
  const isCommon = load.owner === visit.community?.community;
  const fields = defined({
    material: '',
    amount: formatExactNumber(visit, amount),
    unit,
    when: visit.say.local(load.at),
    broughtBy: load.member ?? '',
    newSource: load.source,
    place: lot.place ?? undefined,
    // The usual heap would make a private load the community's.
    ...(!isCommon && { into: '', owner: load.owner, custodian }),
  });
  return `/yard/take-in?${new URLSearchParams(fields)}`;
}

/** A load of the same minute, amount and origin that was entered after this one was struck out. */
function findReplacement({ say }: Visit, tables: BroughtTables, row: CorrectionRow, load: LoadRow) {
  const { amount } = inBaseUnit(row.was);
  const isSame = (other: LoadRow) => other.amount === amount && say.local(other.at) === say.local(load.at);
  const ofThatDay = [...tables.load.scan({ day: load.day, group: load.group })];
  return ofThatDay.find((other) => other.since > row.since && isSame(other));
}

export async function renderEnterAgain(visit: Visit, row: CorrectionRow): Promise<VNode | null> {
  const isStruckLoad = row.cause === 'intake' && row.state === 'made' && row.quantity.amount === '0';
  if (!isStruckLoad || visit.isPast || !visit.viewer.member) return null;
  const tables = await visit.read(broughtView);
  const load = tables.load.get(row.lot);
  const lot = findLotUnchecked(await visit.read(materialCustodyView), row.lot);
  if (!lot || load?.amount !== '0') return null;
  const { again } = visit.words.custody.corrections;
  const replacement = findReplacement(visit, tables, row, load);
  if (replacement)
    return (
      <p>
        <a href={`/lots/${replacement.key}`}>{again.done}</a>
      </p>
    );
  const canChooseOwner = isCommunityOrFacility(visit, load.owner) || load.owner === visit.viewer.person;
  if (!canChooseOwner || !viewerActsFor(visit, row.custodian, 'transfers')) return null;
  return (
    <div class="yours">
      <h2>{again.question}</h2>
      <p>{again.hint}</p>
      <div class="acts">
        <ButtonLink href={takeInPath(visit, row, load, lot)}>{again.act}</ButtonLink>
      </div>
    </div>
  );
}
