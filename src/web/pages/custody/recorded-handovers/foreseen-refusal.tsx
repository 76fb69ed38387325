// Names the rules that would refuse a handover, while its form is being filled in. The `handover` script asks for the
// form's page again, with the fields in the query.
import type { VNode } from 'preact';
import { ANY_OUTSIDER, custodyRejections, type LotRow, materialCustodyView } from '#custody';
import { defined, isUuid, quantity, UNITS, instantOf } from '#kernel';
import type { CommandExecutor } from '#runtime';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { parseAmountIn } from '#web/kit/typed-amount.ts';
import { findByName } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import { parseLocalTime } from '#web/formats.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { loadPartyNames } from '../names/known-names.ts';
import { PASSES } from '#custody/lot-state/lot.events.ts';
import { foreseeHandover } from '#custody/recorded-handovers/foreseen-refusal.ts';
import { nameRules } from '../breaches/wording.ts';
import { describeBarredBuyers, describeCarriedProtocols } from '../enforcement/warnings.ts';
import { privateBuyersPartyId, isCommunityOrFacility, isKeeper, isRecordedOnBehalf } from './handover-options.ts';
import { isOutsider } from '#web/kit/members.ts';

async function findChosenRecipient(visit: Visit): Promise<string | undefined> {
  const { to, newParty = '' } = visit.query;
  if (to === NEW_OPTION) return findByName(await loadPartyNames(visit), newParty)?.id ?? ANY_OUTSIDER;
  if (to === privateBuyersPartyId(visit) && !visit.people.party.get(to)) return ANY_OUTSIDER;
  return isUuid(to) ? to : undefined;
}

interface PlannedLine {
  readonly row: LotRow;
  /** What has been typed for it: `amount`, `unit`, `passes` and `purpose`. */
  readonly fields: Readonly<Record<string, string | undefined>>;
}

function readPlannedHandover(visit: Visit, to: string, { row, fields: query }: PlannedLine) {
  const { now, say } = visit;
  const unit = UNITS.find((one) => one === query['unit']) ?? row.unit;
  const amount = parseAmountIn(unit, query['amount'] ?? '', say.language);
  const passes = PASSES.find((one) => one === query['passes']) ?? 'custody';
  const part = amount === undefined ? undefined : quantity(amount, unit);
  const typedTime = isKeeper(visit) ? parseLocalTime(visit.query['when'] ?? '', say.timeZone) : undefined;
  const leftAt = typedTime === undefined ? undefined : instantOf(typedTime);
  return {
    lot: row.key,
    to,
    passes,
    now,
    ...defined({ quantity: part, leftAt, purpose: query['purpose'] || undefined }),
  };
}

async function explainForeseenRefusal(
  visit: Visit,
  to: string,
  outcomes: readonly ReturnType<typeof foreseeHandover>[],
) {
  const refusals = outcomes.flatMap(({ refusal }) => refusal ?? []);
  // An expelled party is refused even before a lot is chosen.
  if (visit.people.party.get(to)?.expelledBy) refusals.push(custodyRejections.CannotHold({ party: to }));
  return (await Promise.all(refusals.map((refusal) => loadRuleRefusal(visit, refusal, to)))).find(Boolean);
}

/** Until a lot is chosen, it could be any that we have. */
async function listMaterialsAtStake(visit: Visit, lines: readonly PlannedLine[]): Promise<string[]> {
  if (lines.length > 0) return lines.map(({ row }) => row.material);
  const { stock } = await visit.read(materialCustodyView);
  return [...stock.scan()].flatMap(({ material, lots }) => (lots > 0 ? material : []));
}

/** The element is always there, so that the script can fill it and a screen reader announces the change. */
export async function renderForeseenRefusal(
  visit: Visit,
  lines: readonly PlannedLine[],
  executor: CommandExecutor,
): Promise<VNode> {
  // Only members are told. An outsider who holds a lot could otherwise probe the rules without leaving a record.
  const to = visit.viewer.member ? await findChosenRecipient(visit) : undefined;
  const outcomes =
    to === undefined ? [] : lines.map((line) => foreseeHandover(readPlannedHandover(visit, to, line), executor.folds));
  const refusal = to === undefined ? undefined : await explainForeseenRefusal(visit, to, outcomes);
  const broke = refusal ? [] : outcomes.flatMap((one) => one.broke ?? []);
  const mayReport =
    isRecordedOnBehalf(visit, visit.query['to'] ?? '', to) &&
    lines.every(({ row }) => isCommunityOrFacility(visit, row.owner));
  const mayGoOutside =
    visit.viewer.member && !refusal && (to === undefined || to === ANY_OUTSIDER || isOutsider(visit, to));
  const carried = mayGoOutside ? await describeCarriedProtocols(visit, await listMaterialsAtStake(visit, lines)) : [];
  const isPrivate = visit.viewer.member && !refusal && visit.query['to'] === privateBuyersPartyId(visit);
  const barred = isPrivate && (await describeBarredBuyers(visit, await listMaterialsAtStake(visit, lines)));
  const { refused } = visit.words.materials;
  return (
    <div id="foreseen" role="status">
      {barred && <p class="yours">{barred}</p>}
      {carried.map((text) => (
        <p class="yours">{text}</p>
      ))}
      {broke.length > 0 && (
        <p class="wrong">{visit.words.custody.breaches.willBeMarked({ rules: nameRules(visit, broke) })}</p>
      )}
      {refusal && (
        <div class="wrong">
          <p>
            <b>{refusal.isExpulsion ? refused.expelled.foreseen : refused.foreseen}</b>
          </p>
          {refusal.barriers.map((text) => (
            <p>{text}</p>
          ))}
          {refusal.rules.map(({ heading, says }) => (
            <p>
              {heading}. {says.join(' ')}
            </p>
          ))}
          {mayReport && <p>{visit.words.custody.breaches.sendAnyway}</p>}
        </div>
      )}
    </div>
  );
}
