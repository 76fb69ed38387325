// Answers a phone's entry: it is recorded or refused. If refused material has moved, it becomes a report or an open matter.
import { describeNameDoubt } from '#web/kit/name-question.tsx';
import { findMeant } from '#web/kit/typed-name.ts';
import { findLotUnchecked, materialCustodyView } from '#custody';
import { loadMaterialNames } from '../names/known-names.ts';
import { OpenMatter } from '#custody/intake/intake.commands.ts';
import { yardView } from '#custody/intake/yard.view.ts';
import type { Acting } from '#http';
import { defined, derivedId, Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import type { Visit } from '#web/visit.ts';
import { isRecordedOnBehalf, isCommunityOrFacility } from '../recorded-handovers/handover-options.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { MAX_EXPLANATION, ReportBreach } from '#custody/breaches/breach.commands.ts';
import { findAttempts } from '../breaches/attempts.ts';
import { toGrounds } from '../enforcement/refusal.page.tsx';
import { stockCountQuestionOf, explainMatter } from './refused.ts';
import type { EntryResult } from './screens/index.ts';
import { lotIdOf, occurredAtOf, recordEntry, validateAndRun, type DatedDraft, type RecordingContext } from './entry.ts';

const matterCommandId = ({ commandId }: Acting): string => derivedId(commandId, 'matter');

const reportCommandId = ({ commandId }: Acting): string => derivedId(commandId, 'report');

const asReported = ({ words }: Visit, report: string): EntryResult => ({
  state: 'open-matter',
  why: words.custody.breaches.reported,
  report,
});

/** Undefined unless a keeper gave our own material to a party without an account. */
async function findBuyerToReport(entry: DatedDraft, recording: RecordingContext): Promise<string | undefined> {
  const { kind, body, newParty } = entry;
  const { visit, acting, adding, answer } = recording;
  const lot = findLotUnchecked(await visit.read(materialCustodyView), lotIdOf(entry, recording) ?? '');
  if (kind !== 'offer' || body['passes'] === 'custody' || !lot || !isCommunityOrFacility(visit, lot.owner))
    return undefined;
  const chosen = String(body['to']);
  const to = await adding.resolveRecipient(visit, acting, { to: chosen, ...defined({ newParty }) }, answer);
  return isRecordedOnBehalf(visit, chosen, to) ? to : undefined;
}

async function reportEntry(
  entry: DatedDraft,
  to: string,
  attempt: string | undefined,
  recording: RecordingContext,
): Promise<EntryResult> {
  const { visit, acting } = recording;
  const { quantity, leftWhen, explanation } = entry;
  const refuseWith = (why: string): EntryResult => ({ state: 'refused', why, mayReport: true });
  if (explanation && explanation.length > MAX_EXPLANATION)
    return refuseWith(visit.words.form.longest({ limit: visit.say.number(MAX_EXPLANATION) }));
  try {
    const occurredAt = parseTypedTime(visit, leftWhen) ?? occurredAtOf(entry, recording) ?? visit.now;
    const attempts = await findAttempts(visit, attempt ? [attempt] : [], { to, occurredAt, goods: [entry] });
    const report = { to, lines: [{ lot: lotIdOf(entry, recording), quantity }], occurredAt, attempts, explanation };
    return asReported(visit, (await validateAndRun(ReportBreach, report, recording, reportCommandId(acting))).id);
  } catch (error) {
    if (!(error instanceof Rejection) || error.status >= 500) throw error;
    // This may be a second load of the same weight. If it is the same one, whoever confirms is warned.
    if (error.name === 'ReportedAlready' && attempt) return reportEntry(entry, to, undefined, recording);
    return refuseWith(refusalText(visit, error));
  }
}

async function handleRefusedEntry(
  entry: DatedDraft,
  rejection: Rejection,
  recording: RecordingContext,
): Promise<EntryResult> {
  const { visit } = recording;
  const asked = stockCountQuestionOf(visit, rejection);
  if (asked) return { state: 'refused', ...asked };
  const doubt = describeNameDoubt(visit, rejection);
  // The truck has gone, and the keeper may not look at the phone again.
  if (doubt && recording.answer === null && entry.hasMoved && visit.viewer.member) {
    await openMatter(entry, rejection, recording);
    return { state: 'open-matter', why: explainMatter(visit, rejection.name) };
  }
  if (doubt) return { state: 'refused', why: doubt.text, doubt };
  const refusal = await loadRuleRefusal(visit, rejection);
  if (refusal?.lacksOnlySecond) return { state: 'needs-second' };
  const why = refusal?.rules.flatMap(({ says }) => says).join(' ') || refusalText(visit, rejection);
  const buyer = refusal && (await findBuyerToReport(entry, recording));
  const shown = refusal && { grounds: toGrounds(visit, refusal), mayReport: buyer !== undefined };
  if (!entry.hasMoved || !visit.viewer.member || rejection.name === 'NotHappenedYet')
    return { state: 'refused', why, ...shown };
  const reported = buyer && (await reportEntry(entry, buyer, refusal?.quotable?.subject, recording));
  // A keeper who has just filled in the report can mend it. An entry that was only ticked must not get lost.
  if (reported && (reported.state !== 'refused' || entry.leftWhen)) return reported;
  await openMatter(entry, rejection, recording);
  return { state: 'open-matter', why: [why, ...(refusal?.rules ?? []).map(({ heading }) => heading)].join(' ') };
}

async function openMatter(entry: DatedDraft, rejection: Rejection, recording: RecordingContext): Promise<void> {
  const { visit, acting } = recording;
  const { kind, quantity, party, newMaterial } = entry;
  const meant =
    newMaterial && findMeant(visit, await loadMaterialNames(visit), String(newMaterial.name), recording.answer);
  const material = meant?.id ?? entry.material;
  const occurredAt = occurredAtOf(entry, recording);
  const matter = {
    kind,
    material,
    quantity,
    party,
    typedParty: entry.newParty,
    occurredAt,
    lot: lotIdOf(entry, recording),
    refusal: rejection.name,
  };
  await validateAndRun(OpenMatter, matter, recording, matterCommandId(acting));
}

/**
 * Command ids are per person. If an earlier keeper's attempt is in the log, the entry is sent under that id again, and
 * gets the same answer. Otherwise it is the new keeper's own act.
 */
function resumeEarlierAttempt(recording: RecordingContext): RecordingContext {
  const { acting, forms, earlierKeepers = [] } = recording;
  const isInLog = (attempt: Acting) =>
    [attempt.commandId, matterCommandId(attempt), reportCommandId(attempt)].some((commandId) =>
      forms.isRepeat({ ...attempt, commandId }),
    );
  const earlier = earlierKeepers.map((keeper) => acting.as(keeper)).find(isInLog);
  return earlier ? { ...recording, acting: { ...acting, commandId: earlier.commandId } } : recording;
}

/**
 * Records a yard entry and returns the outcome for the phone, which may be a refusal.
 * @throws Rejection on a server error, so that the phone retries
 */
export async function processEntry(entry: DatedDraft, context: RecordingContext): Promise<EntryResult> {
  const recording = resumeEarlierAttempt(context);
  const { visit, acting } = recording;
  // Never retry an entry that became an open matter: somebody may already be correcting the records by hand.
  const matter = (await visit.read(yardView)).matter.get(derivedId(matterCommandId(acting)));
  if (matter) return { state: 'open-matter', why: explainMatter(visit, matter.refusal) };
  const commandId = reportCommandId(acting);
  if (recording.forms.isRepeat({ ...acting, commandId })) return asReported(visit, derivedId(commandId));
  try {
    const { id, position } = await recordEntry(entry, recording);
    if (entry.kind !== 'offer' && !entry.newMaterial) return { state: 'recorded', id, position };
    const { tables } = await recording.views.read(materialCustodyView, { waitFor: position });
    const offer = tables.transfer.get(id);
    const went = offer && { lot: offer.lot, to: offer.to };
    return { state: 'recorded', id, position, ...defined({ went, material: tables.lot.get(id)?.material }) };
  } catch (error) {
    if (!(error instanceof Rejection) || error.status >= 500) throw error;
    return handleRefusedEntry(entry, error, recording);
  }
}
