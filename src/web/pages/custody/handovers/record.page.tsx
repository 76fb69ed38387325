// The page of a recorded handover: what arrived, what was refused, and the giver's response to any difference.
import type { VNode } from 'preact';
import { tolerancePercent } from '#custody/lot-state/tolerance.ts';
import { viewerActsFor, type SaleLine } from '#custody';
import { convert } from '#kernel';
import { isLate } from '#custody/ledger';
import type { EvidenceRow } from '#defence/defence-log';
import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { HappenedAndRecordedDates } from '../ledger/timing.tsx';
import { UserText } from '#web/kit/written.tsx';
import { onBehalfOf } from '../lots/actions.ts';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import { describeLoanHandover } from '../loans/describe-loan.ts';
import { describeRecordedOnBehalf } from '../recorded-handovers/recorded-on-behalf.ts';
import type { LaterSteps } from '../trade/later-steps.ts';
import type { ArrivalPageProps } from './arrival.page.tsx';
import { differenceInWords, giverNameOf, LoadBar, breakDownLoad, offerInWords, formatNonBreaking } from './load.tsx';
import { describeSoldLine, describeTermsOfSale } from '../trade/wording.ts';
import { materialInSentence } from '../lots/naming.ts';

interface RecordPageProps extends ArrivalPageProps {
  readonly photos: readonly EvidenceRow[];
  readonly cases: VNode | undefined;
  /** Set if the handover is a finished sale. */
  readonly line: SaleLine | undefined;
  readonly later: LaterSteps;
}

function DifferenceResponse({ visit, transfer }: RecordPageProps) {
  const { record: words, load } = visit.words.custody.handovers;
  const { key, lot, from, difference } = transfer;
  // After a correction, the tolerance is about the keepers' figure, and not the difference that is shown.
  if (difference === 'tolerated' && !breakDownLoad(transfer).corrected)
    return <p>{load.tolerated({ percent: tolerancePercent(transfer) })}</p>;
  if (difference !== 'open') return null;
  if (visit.isPast || !viewerActsFor(visit, from, 'transfers')) return <p>{load.open({ giver: visit.name(from) })}</p>;
  return (
    <div class="yours deed">
      <h2>{words.answer}</h2>
      <p>{words.booksStay}</p>
      {visit.people.member.get(transfer.to) && <p>{words.freesRation}</p>}
      <PostForm action={`/transfers/${key}/explanation`} onBehalfOf={onBehalfOf(visit, from)}>
        <input type="hidden" name="lot" value={lot} />
        <Field
          visit={visit}
          name="explanation"
          label={words.explanation({ receiver: visit.name(transfer.to) })}
          rows={2}
          required
        />
        <div class="acts">
          <button class="btn" name="agrees:boolean" value="true">
            {words.agree}
          </button>
          <button class="btn line" name="agrees:boolean" value="false">
            {words.dispute}
          </button>
        </div>
      </PostForm>
    </div>
  );
}

function ReceiverRemarks({ visit, transfer: { reason, refusedLot }, photos }: RecordPageProps) {
  const { materials } = visit.words;
  const words = visit.words.custody.handovers.record;
  return reason === null && photos.length === 0 ? null : (
    <Section title={words.wrong}>
      {reason !== null && <UserText class="big">{materials.quoted({ text: reason })}</UserText>}
      <EvidenceList visit={visit} files={photos} />
      {refusedLot !== null && (
        <p>
          <a href={visit.to(`/lots/${refusedLot}`)}>{words.refusedLot}</a>
        </p>
      )}
    </Section>
  );
}

/** The form for adding a photo to an accepted load. Shown only to members, because only members can file evidence. */
function AddPhotoForm({ visit, transfer: { key, lot, to } }: RecordPageProps) {
  const { photo } = visit.words.custody.handovers.record;
  if (visit.isPast || !visit.viewer.member || !viewerActsFor(visit, to, 'transfers')) return null;
  return (
    <details class="reply" open={visit.refused?.typed.has('evidence[]')}>
      <summary>{photo.open}</summary>
      <PostForm action={`/transfers/${key}/evidence`} onBehalfOf={onBehalfOf(visit, to)}>
        <input type="hidden" name="lot" value={lot} />
        <EvidenceUploadField visit={visit} label={photo.label} required />
        <div class="acts">
          <button class="btn line">{photo.act}</button>
        </div>
      </PostForm>
    </details>
  );
}

/** Each step has the figures that its own actor entered. */
function buildHandoverTimeline({ visit, transfer, later }: RecordPageProps) {
  const { materials } = visit.words;
  const words = visit.words.custody.handovers.record;
  const { from, to, sentAt, offeredAt, arrivedAt, settledAt, explainedAt, explainedBy, explanation, difference } =
    transfer;
  const answered = difference === 'agreed' ? words.agreed : words.disputed;
  const { sales } = visit.words.custody;
  const entered = describeRecordedOnBehalf(visit, transfer);
  const sent = words.sent({ giver: giverNameOf(visit, transfer), receiver: visit.name(to) });
  const stated = transfer.buyersWeight ?? (later.firstArrived && convert(later.firstArrived, transfer.unit).amount);
  const accepted = words.accepted({
    receiver: visit.name(to),
    amount: formatNonBreaking(visit, breakDownLoad(transfer, stated).accepted),
  });
  const answer = answered({
    giver: visit.nameOf(explainedBy ?? from) ?? visit.name(from),
    quote: materials.quoted({ text: explanation ?? '' }),
  });
  const afterwards = [...(explainedAt === null ? [] : [{ at: explainedAt, text: answer }]), ...later.steps];
  return [
    { at: sentAt ?? offeredAt, text: entered ? sales.wentTo({ receiver: visit.name(to) }) : sent },
    { at: arrivedAt ?? settledAt, text: entered ?? accepted },
    ...afterwards.toSorted((a, b) => a.at.localeCompare(b.at)),
  ].flatMap(({ at, text }) => (at === null ? [] : { at, text, isAhead: false }));
}

/**
 * Normally shows an accepted handover. It also shows the error when somebody submits a form for an offer that has
 * already ended.
 */
export function RecordPage(seen: RecordPageProps) {
  const { visit, tables, transfer, refusal, line } = seen;
  const { trade } = visit.words.custody;
  const { record: words } = visit.words.custody.handovers;
  const load = breakDownLoad(transfer);
  // A sale's headline already has what the buyer kept, so a difference is named there only while it needs an answer.
  const difference = line && transfer.difference !== 'open' ? undefined : differenceInWords(visit, load);
  const loan = seen.loans.handover.get(transfer.key);
  const terms = line ? describeTermsOfSale(visit, tables, line) : loan && describeLoanHandover(visit, loan, transfer);
  const detail = (terms ?? difference) && (
    <>
      {terms} {difference && <b>{difference}</b>}
    </>
  );
  const actions = (
    <>
      {line && <ButtonLink href={visit.to(`/sales/${line.sale}`)}>{trade.sale.see}</ButtonLink>}
      <ButtonLink variant="secondary" href={visit.to(`/lots/${transfer.lot}`)}>
        {words.lot}
      </ButtonLink>
      <More visit={visit}>
        {transfer.state === 'accepted' && <CaseFileLink visit={visit} kind="handover" id={transfer.key} />}
      </More>
    </>
  );
  return (
    <>
      <Headline detail={detail} actions={actions}>
        {line
          ? describeSoldLine(visit, line, materialInSentence(visit, tables, line.material))
          : offerInWords(visit, tables, transfer, loan)}
      </Headline>
      <div class="handover">
        <RefusalNotice
          visit={visit}
          refusal={refusal}
          labels={{
            explanation: words.explanation({ receiver: visit.name(transfer.to) }),
            evidence: words.photo.label,
          }}
        />
        {transfer.state === 'accepted' && (
          <>
            <LoadBar
              visit={visit}
              material={transfer.material}
              load={load}
              acceptedName={transfer.enteredFor?.includes(transfer.to) ? words.enteredByKeepers : undefined}
              differenceName={line && trade.difference}
            />
            {load.corrected && (
              <p class="wait">{words.correctedTo({ amount: formatNonBreaking(visit, load.corrected) })}</p>
            )}
            <DifferenceResponse {...seen} />
            <div class="lead">
              <ReceiverRemarks {...seen} />
              <Section title={visit.words.materials.request.story}>
                <DatedStepList visit={visit} steps={buildHandoverTimeline(seen)} />
                {transfer.arrivedAt && transfer.settledAt && isLate(transfer.arrivedAt, transfer.settledAt) && (
                  <HappenedAndRecordedDates
                    visit={visit}
                    timing={{ kind: 'late', happenedAt: transfer.arrivedAt, recordedAt: transfer.settledAt }}
                  />
                )}
              </Section>
              {seen.cases}
            </div>
            <AddPhotoForm {...seen} />
          </>
        )}
      </div>
    </>
  );
}
